package io.membership.gossip.internal.diagnosis;

import java.net.InetSocketAddress;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.advice.ForeignAgents;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * What the state of a seed says about this member.
 *
 * @param entry its entry with the name of this member, if it has one
 * @param agent describes the seed if it is a Consul or Nomad agent
 * @param incompatibility why this member cannot merge the state, if it cannot
 */
record SeedView(Message.@Nullable NodeState entry, @Nullable String agent, @Nullable String incompatibility) {

	static SeedView of(List<Message.NodeState> nodes, InetSocketAddress seed, MemberlistConfig config) {
		Message.NodeState entry = null;
		String agent = null;
		for (Message.NodeState node : nodes) {
			if (node.name().equals(config.name())) {
				entry = node;
			}
			if (seed.equals(AddressRules.ofWire(node.addr(), node.port()))) {
				agent = ForeignAgents.describe(node);
			}
		}
		return new SeedView(entry, agent,
				VersionRules.incompatibility(nodes, config.name(), VersionRules.announced(config)));
	}

	boolean listsAlive(InetSocketAddress advertised) {
		return advertised.equals(presentAt()) && this.entry != null
				&& this.entry.state() == StatusCodes.memberlist(MemberStatus.ALIVE);
	}

	/** Returns the address of the alive or suspected member with this member's name. */
	@Nullable InetSocketAddress presentAt() {
		return (this.entry != null && this.entry.state() < StatusCodes.memberlist(MemberStatus.FAILED))
				? AddressRules.ofWire(this.entry.addr(), this.entry.port()) : null;
	}

}
