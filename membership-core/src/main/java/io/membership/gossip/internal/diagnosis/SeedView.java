package io.membership.gossip.internal.diagnosis;

import java.net.InetSocketAddress;
import java.util.List;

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
 * @param localMemberEntry its entry with the name of this member, if it has one
 * @param foreignAgentDescription describes the seed if it is a Consul or Nomad agent
 * @param versionIncompatibility why this member cannot merge the state, if it cannot
 */
record SeedView(Message.@Nullable NodeState localMemberEntry, @Nullable String foreignAgentDescription,
		@Nullable String versionIncompatibility) {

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
				VersionRules.findClusterIncompatibility(nodes, config.name(), VersionRules.localVersions(config)));
	}

	boolean listsLocalMemberAliveAt(InetSocketAddress advertised) {
		return advertised.equals(listedAddressOfLocalMember()) && this.localMemberEntry != null
				&& this.localMemberEntry.state() == StatusCodes.MEMBERLIST_ALIVE;
	}

	/** Returns the address of the alive or suspected member with this member's name. */
	@Nullable InetSocketAddress listedAddressOfLocalMember() {
		return (this.localMemberEntry != null && this.localMemberEntry.state() < StatusCodes.MEMBERLIST_DEAD)
				? AddressRules.ofWire(this.localMemberEntry.addr(), this.localMemberEntry.port()) : null;
	}

}
