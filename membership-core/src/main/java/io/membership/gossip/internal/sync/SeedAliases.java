package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Knows who answers at the addresses that have admitted this member, but that no member
 * advertises. A member with a wrong advertised address fails as a lost host does, and
 * only its answer there shows that it is still running. Confined to the event loop.
 */
public final class SeedAliases {

	private static final int MAX_ALIASES = 16;

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private final Map<InetSocketAddress, Alias> aliases = new LruMap<>(MAX_ALIASES);

	private final NodeContext context;

	private final MemberTable table;

	private final PushPull pushPull;

	public SeedAliases(NodeContext context, MemberTable table, PushPull pushPull) {
		this.context = context;
		this.table = table;
		this.pushPull = pushPull;
	}

	void onJoined(InetSocketAddress address) {
		if (!this.table.containsAnyAddress(List.of(address))) {
			this.aliases.computeIfAbsent(address, Alias::new).answeredAtNanos = this.context.now();
		}
	}

	/**
	 * Describes an alias whose member has failed or is not identified yet, and checks all
	 * such aliases again. One that has not answered for the TCP timeout is forgotten.
	 * @param relevant selects the members that matter to the caller
	 */
	public Optional<String> findHiddenMember(Predicate<Message.NodeState> relevant) {
		List<Alias> hiding = this.aliases.values()
			.stream()
			.filter((alias) -> alias.member == null || (isHidden(alias.member) && relevant.test(alias.member)))
			.toList();
		hiding.forEach(this::check);
		return hiding.stream().findFirst().map(Alias::describe);
	}

	/** A member that has noticed that it is unreachable is not listed at all. */
	private boolean isHidden(Message.NodeState member) {
		NodeRecord known = this.table.get(member.name());
		return known == null || known.status() == MemberStatus.FAILED;
	}

	/** Sends no ping, which the member would take for proof that it is reachable. */
	private void check(Alias alias) {
		if (!alias.checking) {
			alias.checking = true;
			this.pushPull.fetchRemoteState(alias.address,
					Streams.ReplyHandler.of((reply) -> onChecked(alias, reply), (_) -> onChecked(alias, null)));
		}
	}

	/** A state begins with its sender. One without this member is another cluster's. */
	private void onChecked(Alias alias, @Nullable Message reply) {
		if (reply instanceof Message.PushPull state
				&& state.nodes().stream().anyMatch((node) -> this.context.isSelf(node.name()))
				&& StateMerger.isPresent(state.nodes().getFirst())) {
			alias.member = state.nodes().getFirst();
			alias.answeredAtNanos = this.context.now();
		}
		else if (this.context.now()
				- alias.answeredAtNanos >= this.context.config().transport().tcpTimeout().toNanos()) {
			this.aliases.remove(alias.address);
		}
		this.context.runtime().schedule(CHECK_INTERVAL.toNanos(), () -> alias.checking = false);
	}

	private static final class Alias {

		private final InetSocketAddress address;

		private Message.@Nullable NodeState member;

		private long answeredAtNanos;

		private boolean checking;

		Alias(InetSocketAddress address) {
			this.address = address;
		}

		String describe() {
			String seed = "the seed address " + Addresses.format(this.address);
			if (this.member == null) {
				return "The member at " + seed + " advertises another address.";
			}
			InetSocketAddress advertised = AddressRules.ofWire(this.member.addr(), this.member.port());
			return "Member " + SafeText.of(this.member.name()) + " answers at " + seed
					+ ", but not at its advertised address"
					+ ((advertised != null) ? " " + Addresses.format(advertised) : "") + ".";
		}

	}

}
