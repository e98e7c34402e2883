package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.sync.Verdict.Fact;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.spi.LruMap;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Records what lookups, joins and pings have shown until this member is established, and
 * reduces that to the facts of a {@link Verdict}. Decides nothing, and calls nobody.
 * Confined to the event loop.
 */
public final class JoinEvidence {

	static final int MAX_ADDRESSES = 1024;

	/** A member counts as running until it has missed this many pings in a row. */
	private static final int MAX_MISSED_PINGS = 10;

	/** Not one, because a firewall may reject TCP while the network loses a packet. */
	private static final int MAX_MISSED_PINGS_AT_CLOSED_PORT = 3;

	private final Map<InetSocketAddress, Observation> observations = new LruMap<>(MAX_ADDRESSES);

	private final List<SourceEvidence> sources = new ArrayList<>();

	/** The facts that stay true. */
	private final Set<Fact> settled = EnumSet.noneOf(Fact.class);

	private final NodeContext context;

	private final MemberTable table;

	private final Namesakes namesakes;

	private final boolean offline;

	private int openMerges;

	private boolean closed;

	public JoinEvidence(NodeContext context, MemberTable table, boolean mergesState, boolean offline) {
		this.context = context;
		this.table = table;
		this.namesakes = new Namesakes(context, table);
		this.offline = offline;
		add(this.settled, Fact.MERGES_STATE, mergesState);
	}

	Namesakes namesakes() {
		return this.namesakes;
	}

	SourceEvidence newSource() {
		SourceEvidence source = new SourceEvidence(this.context);
		this.sources.add(source);
		return source;
	}

	/**
	 * Records that a join begins.
	 * @param name the name that the node must have; empty for a seed
	 */
	void onAttempt(InetSocketAddress address, String name) {
		if (!this.closed) {
			Observation seen = this.observations.computeIfAbsent(address, (_) -> new Observation(address, name));
			seen.name = name.isEmpty() ? name : seen.name;
		}
	}

	void onConnected(InetSocketAddress address) {
		update(address, (seen) -> seen.kind = seen.kind.isOpen() ? Kind.SILENT : seen.kind);
	}

	void onAnswered(InetSocketAddress address) {
		record(address, Kind.ANSWERED, null);
	}

	void onMergeFailed(InetSocketAddress address) {
		record(address, Kind.NO_STATE,
				new Advice("The state of " + Addresses.format(address) + " has arrived, but was not merged.",
						"See the earlier errors of UserDelegate.mergeRemoteState, or raise membership.limits.memory."));
	}

	/**
	 * Records a failed join. Silence does not erase earlier evidence, but a closed port
	 * does.
	 * @param connected whether the address had accepted the connection
	 */
	void onFailed(InetSocketAddress address, boolean connected, IOException cause) {
		String peer = Addresses.format(address);
		Advice advice = RefusalAdvice.of(cause, peer, this.context.config());
		if (cause instanceof FrameRefusedException refusal && RefusalAdvice.isMismatch(cause)) {
			// The hash is missing if TCP delivers it long after the refusal.
			boolean other = (refusal.application() == 0) ? is(address, Kind.OTHER_APPLICATION_REFUSES::equals)
					: !this.context.isOwnApplication(refusal.application());
			record(address, other ? Kind.OTHER_APPLICATION_REFUSES : Kind.OWN_APPLICATION_REFUSES, advice);
		}
		else if (cause instanceof StateMerger.VetoException || (cause instanceof FrameRefusedException refusal
				&& refusal.application() == FrameRefusedException.SEARCHING)) {
			onAnswered(address);
		}
		else if (Streams.isConnectionRefused(cause)) {
			record(address, Kind.CLOSED_PORT, null);
			this.namesakes.forget(address);
		}
		else if (connected && !is(address, Kind::isRefusal)) {
			record(address, (cause instanceof SocketTimeoutException) ? Kind.SILENT : Kind.NO_STATE, advice);
			update(address, (seen) -> seen.error = cause.getMessage());
		}
	}

	void onPingAnswered(InetSocketAddress address) {
		update(address, (seen) -> {
			seen.pinged = true;
			seen.missedPings = 0;
		});
	}

	void onPingMissed(InetSocketAddress address) {
		update(address, (seen) -> {
			seen.pinged = true;
			seen.missedPings = Math.min(seen.missedPings + 1, MAX_MISSED_PINGS);
		});
	}

	/**
	 * Records that the state of an established member is about to be merged. A state that
	 * was not asked for counts only while it could bring something that is missing, or
	 * steady joins of others would prolong the start.
	 * @return takes whether the delegates have succeeded, when they are done
	 */
	Consumer<Boolean> onMerge(Message.PushPull remote, boolean requested) {
		boolean mergesState = this.settled.contains(Fact.MERGES_STATE);
		boolean hasState = mergesState && remote.userState().length > 0;
		boolean ownApplication = this.context.isOwnApplication(remote.application());
		boolean awaited = !this.settled.contains(Fact.ADMITTED) || (mergesState && requested)
				|| (hasState && !this.settled.contains(Fact.STATE_MERGED));
		this.openMerges += awaited ? 1 : 0;
		return (succeeded) -> {
			this.openMerges -= awaited ? 1 : 0;
			// A network that comes up during the search is too late: other hosts would
			// send all else, such as a channel's state, to their own loopback address.
			add(this.settled, Fact.NO_NETWORK,
					this.offline && peers().anyMatch((peer) -> !peer.address().getAddress().isLoopbackAddress()));
			boolean admitted = succeeded && !this.settled.contains(Fact.NO_NETWORK);
			add(this.settled, Fact.ADMITTED, admitted);
			add(this.settled, Fact.ADMITTED_BY_OWN_APPLICATION, admitted && ownApplication);
			add(this.settled, Fact.STATE_MERGED, succeeded && hasState);
		};
	}

	void close() {
		this.closed = true;
		this.observations.clear();
	}

	Set<Fact> facts() {
		Set<Fact> facts = EnumSet.copyOf(this.settled);
		add(facts, Fact.NAMESAKE, this.namesakes.isAnyRunning());
		add(facts, Fact.MERGING, this.openMerges > 0 && !facts.contains(Fact.NO_NETWORK)
				&& (facts.contains(Fact.MERGES_STATE) || !facts.contains(Fact.ADMITTED)));
		this.sources.forEach((source) -> source.addFactsTo(facts));
		Set<InetSocketAddress> present = this.table.presentAddresses();
		for (Observation seen : this.observations.values()) {
			if (isSeed(seen.address)) {
				add(facts, Fact.OWN_APPLICATION_REFUSES, seen.kind == Kind.OWN_APPLICATION_REFUSES);
				add(facts, Fact.OTHER_APPLICATION_REFUSES, seen.kind == Kind.OTHER_APPLICATION_REFUSES);
				add(facts, Fact.SEED_ACCEPTS, seen.kind == Kind.ANSWERED);
			}
			add(facts, Fact.STATE_OUTSTANDING,
					(seen.kind.isOpen() && present.contains(seen.address)) || seen.kind == Kind.SILENT
							|| (seen.kind == Kind.NO_STATE && (!seen.pinged || seen.answersPings())));
		}
		for (Observation seen : awaited(present)) {
			add(facts, Fact.MEMBER_WITHOUT_STATE, seen.isRunning(present));
			add(facts, Fact.SILENT_CONNECTION, seen.kind == Kind.SILENT);
			add(facts, Fact.SILENT_SEED, seen.kind == Kind.SILENT && seen.name.isEmpty());
			add(facts, Fact.UNCHECKED_ADDRESS, !seen.pinged);
		}
		return facts;
	}

	/**
	 * Returns the addresses that may be members whose answer is missing, with the names
	 * that their nodes must have.
	 */
	Map<InetSocketAddress, String> awaitedAddresses() {
		Map<InetSocketAddress, String> names = new LinkedHashMap<>();
		awaited(this.table.presentAddresses()).forEach((seen) -> names.put(seen.address, seen.name));
		return names;
	}

	/**
	 * Of the present peers that cannot be reached, only seeds and the oldest count,
	 * because one broken link must not stop the start of a large cluster. The oldest is
	 * the most likely to be established, and may have only just become known.
	 */
	private List<Observation> awaited(Set<InetSocketAddress> present) {
		NodeRecord oldest = peers().min(byAge()).orElse(null);
		boolean admitted = this.settled.contains(Fact.ADMITTED);
		List<Observation> awaited = new ArrayList<>();
		for (Observation seen : this.observations.values()) {
			boolean mayBeMember = (oldest != null && oldest.isAt(seen.address))
					|| (!admitted && (isSeed(seen.address) || !present.contains(seen.address)));
			if (seen.kind.hasConnected() || (seen.kind.isOpen() && mayBeMember && !seen.isClosedLoopbackPort())) {
				awaited.add(seen);
			}
		}
		if (oldest != null && !wasTried(oldest.address())) {
			awaited.add(new Observation(oldest.address(), oldest.name));
		}
		return awaited;
	}

	Stream<NodeRecord> peersByAge() {
		return peers().sorted(byAge());
	}

	private Stream<NodeRecord> peers() {
		return this.table.all().stream().filter((node) -> node.status().isPresent() && !this.context.isSelf(node.name));
	}

	private static Comparator<NodeRecord> byAge() {
		return Comparator.comparingLong((node) -> node.state().run());
	}

	boolean wasTried(InetSocketAddress address) {
		return this.observations.containsKey(address);
	}

	/** Returns whether an address has accepted a connection, but its state is missing. */
	boolean hasConnected(InetSocketAddress address) {
		return is(address, Kind::hasConnected);
	}

	/** Returns whether anything has shown that a process is at an awaited address. */
	boolean showsLife(InetSocketAddress address) {
		Observation seen = this.observations.get(address);
		return seen != null && (seen.kind == Kind.SILENT || seen.answersPings());
	}

	/**
	 * Returns whether a source lists an address as current. One that is only remembered,
	 * or has expired, may belong to another cluster for good.
	 */
	boolean isSeed(InetSocketAddress address) {
		return this.sources.stream().anyMatch((source) -> source.lists(address));
	}

	/**
	 * Returns why an address turns this member away, the most significant first. An
	 * exchange that is still in progress is no refusal.
	 */
	Optional<Advice> refusal() {
		return adviceOf((seen) -> seen.kind == Kind.OWN_APPLICATION_REFUSES && isSeed(seen.address))
			.or(() -> adviceOf((seen) -> seen.kind.isRefusal() && isSeed(seen.address)))
			.or(() -> adviceOf((seen) -> seen.kind.isRefusal()))
			.or(() -> adviceOf((seen) -> (seen.kind == Kind.SILENT) ? seen.error != null : seen.kind.hasConnected()));
	}

	/** Returns why a running member's state is missing. */
	Advice missingState() {
		Set<InetSocketAddress> present = this.table.presentAddresses();
		return awaited(present).stream()
			.filter((seen) -> seen.isRunning(present))
			.findFirst()
			.map(Observation::explain)
			.orElseThrow();
	}

	/** Returns what a member that has not decided yet is waiting for. */
	Advice obstacle() {
		Set<Fact> facts = facts();
		if (facts.contains(Fact.NO_NETWORK)) {
			return unreachability();
		}
		if (facts.contains(Fact.MERGING)) {
			return new Advice("The cluster's state has arrived, but a delegate has not handled it yet.",
					"Take a thread dump to see where the delegate is blocked.");
		}
		return facts.contains(Fact.MEMBER_WITHOUT_STATE) ? missingState()
				: sourceFailure().or(() -> adviceOf((seen) -> seen.kind == Kind.SILENT))
					.orElse(new Advice("The seeds have only just been listed.", "They are being tried."));
	}

	/** Returns why other hosts cannot reach this member. */
	Advice unreachability() {
		return this.sources.stream()
			.filter(SourceEvidence::isUnreachable)
			.findFirst()
			.map(SourceEvidence::failure)
			.orElse(Advice.NO_NETWORK);
	}

	Optional<Advice> sourceFailure() {
		return this.sources.stream().flatMap((source) -> Stream.ofNullable(source.failure())).findFirst();
	}

	private Optional<Advice> adviceOf(Predicate<Observation> condition) {
		return this.observations.values().stream().filter(condition).findFirst().map(Observation::explain);
	}

	private boolean is(InetSocketAddress address, Predicate<Kind> condition) {
		Observation seen = this.observations.get(address);
		return seen != null && condition.test(seen.kind);
	}

	private void record(InetSocketAddress address, Kind kind, @Nullable Advice advice) {
		update(address, (seen) -> {
			seen.kind = kind;
			seen.advice = advice;
		});
	}

	private void update(InetSocketAddress address, Consumer<Observation> change) {
		Optional.ofNullable(this.observations.get(address)).ifPresent(change);
	}

	private static void add(Set<Fact> facts, Fact fact, boolean holds) {
		if (holds) {
			facts.add(fact);
		}
	}

	private enum Kind {

		/** It has neither accepted nor refused a connection. */
		UNREACHED,

		/** Nothing listens there, or a firewall rejects the connection. */
		CLOSED_PORT,

		/** It has accepted a connection, and has neither answered nor closed it. */
		SILENT,

		/** It has ended a connection without a state, or its state was not merged. */
		NO_STATE,

		/** Its cluster name, key, TLS setting or protocol differs. */
		OWN_APPLICATION_REFUSES,

		OTHER_APPLICATION_REFUSES,

		/** It has sent its state, even a vetoed one, or is still searching itself. */
		ANSWERED;

		boolean isRefusal() {
			return this == OWN_APPLICATION_REFUSES || this == OTHER_APPLICATION_REFUSES;
		}

		/** Returns whether it is still unknown who is there. */
		boolean isOpen() {
			return this != ANSWERED && !isRefusal();
		}

		boolean hasConnected() {
			return this == SILENT || this == NO_STATE;
		}

	}

	/** What is known about one address. */
	private static final class Observation {

		private final InetSocketAddress address;

		/** The name that the node must have; empty once the address has been a seed. */
		private String name;

		private Kind kind = Kind.UNREACHED;

		private @Nullable Advice advice;

		/** How the latest connection has ended. */
		private @Nullable String error;

		private boolean pinged;

		private int missedPings = MAX_MISSED_PINGS;

		Observation(InetSocketAddress address, String name) {
			this.name = name;
			this.address = address;
		}

		/** Only an answer to a ping tells a member from a proxy without a backend. */
		Advice explain() {
			String peer = Addresses.format(this.address);
			if (this.advice != null) {
				return this.advice;
			}
			if (!this.kind.hasConnected()) {
				return new Advice(peer + " answers by UDP, but not by TCP.",
						"Allow TCP to membership.bind-port in both directions.");
			}
			return new Advice(
					peer + " accepts connections, but has not sent its state"
							+ ((this.error != null) ? ": " + this.error : "") + ".",
					answersPings()
							? "See its log. If the state is too large for it, raise membership.limits.memory there."
							: "It answers no pings either, so it is a paused process, or a proxy for a member that is gone. "
									+ "Remove it from the seeds, or exclude the gossip port from your service mesh.");
		}

		boolean answersPings() {
			return this.missedPings < ((this.kind == Kind.CLOSED_PORT) ? MAX_MISSED_PINGS_AT_CLOSED_PORT
					: MAX_MISSED_PINGS);
		}

		/** The failure detector decides about a present member, not its lost pings. */
		boolean isRunning(Set<InetSocketAddress> present) {
			return answersPings() || (this.kind.hasConnected() && present.contains(this.address));
		}

		boolean isClosedLoopbackPort() {
			return this.kind == Kind.CLOSED_PORT && this.address.getAddress().isLoopbackAddress();
		}

	}

}
