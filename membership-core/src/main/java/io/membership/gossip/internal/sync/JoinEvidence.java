package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.send.Streams;
import io.membership.internal.spi.LruMap;
import org.jspecify.annotations.Nullable;

/**
 * Records what the joins have shown about each address, until the {@link Arrival} has
 * established this member. Confined to the event loop.
 */
public final class JoinEvidence {

	private enum Kind {

		/** It has not accepted a connection so far. */
		SILENT,

		/** It has accepted a connection, but its state is missing or was not merged. */
		OWES_STATE,

		/** Its cluster name, key, TLS setting or protocol differs. */
		REFUSES,

		/** It has sent its state, or the application has vetoed it. */
		ANSWERED

	}

	private record Observation(Kind kind, @Nullable Advice advice) {
	}

	private final Map<InetSocketAddress, Observation> observations = new LruMap<>(2 * Joiner.MAX_CONCURRENCY);

	private final MemberlistConfig config;

	private boolean closed;

	public JoinEvidence(MemberlistConfig config) {
		this.config = config;
	}

	void onAttempt(InetSocketAddress address) {
		if (!wasTried(address)) {
			record(address, Kind.SILENT, null);
		}
	}

	void onConnected(InetSocketAddress address) {
		if (is(address, Kind.SILENT)) {
			record(address, Kind.OWES_STATE, null);
		}
	}

	void onAnswered(InetSocketAddress address) {
		record(address, Kind.ANSWERED, null);
	}

	void onMergeFailed(InetSocketAddress address) {
		record(address, Kind.OWES_STATE,
				new Advice("The state of " + Addresses.format(address) + " has arrived, but was not merged.",
						"See the earlier errors of UserDelegate.mergeRemoteState, or raise membership.limits.memory."));
	}

	/**
	 * Records a failed join. Silence does not erase earlier evidence, but a closed port
	 * does.
	 * @param seed whether the address is a seed. One that is only remembered may belong
	 * to another cluster for good, so it cannot refuse this member
	 * @param connected whether it had accepted the connection
	 */
	void onFailed(InetSocketAddress address, boolean seed, boolean connected, IOException cause) {
		String peer = Addresses.format(address);
		Advice advice = RefusalAdvice.of(cause, peer, this.config);
		if (RefusalAdvice.isMismatch(cause)) {
			record(address, seed ? Kind.REFUSES : Kind.ANSWERED, advice);
		}
		else if (cause instanceof StateMerger.VetoException) {
			onAnswered(address);
		}
		else if (Streams.isConnectionRefused(cause)) {
			record(address, Kind.SILENT, null);
		}
		else if (connected && !is(address, Kind.REFUSES)) {
			record(address, Kind.OWES_STATE,
					(advice != null) ? advice : new Advice(
							peer + " has not sent its state: " + cause.getMessage() + ".",
							"See its log. If the state is too large for it, raise membership.limits.memory there."));
		}
	}

	/** Forgets the refusals of addresses that are no longer among the seeds. */
	void retainSeeds(Set<InetSocketAddress> seeds) {
		this.observations.entrySet()
			.removeIf((entry) -> entry.getValue().kind() == Kind.REFUSES && !seeds.contains(entry.getKey()));
	}

	void close() {
		this.closed = true;
		this.observations.clear();
	}

	boolean wasTried(InetSocketAddress address) {
		return this.observations.containsKey(address);
	}

	boolean hasAnswered(InetSocketAddress address) {
		return is(address, Kind.ANSWERED);
	}

	boolean owesState(InetSocketAddress address) {
		return is(address, Kind.OWES_STATE);
	}

	Stream<InetSocketAddress> addressesOwingState() {
		return addressesOf(Kind.OWES_STATE);
	}

	/** Returns whether an address that seems to be a member has yet to send its state. */
	boolean expectsState(Set<InetSocketAddress> presentMembers) {
		return addressesOwingState().findAny().isPresent()
				|| addressesOf(Kind.SILENT).anyMatch(presentMembers::contains);
	}

	/** Returns why a seed refuses this member, or {@code null} if none does. */
	@Nullable Advice refusal() {
		return adviceOf(Kind.REFUSES);
	}

	Advice explainMissingState() {
		Advice cause = Objects.requireNonNullElse(adviceOf(Kind.OWES_STATE),
				new Advice("No member has sent it.", "See the logs of the other members."));
		return new Advice("The cluster is running, but its state has not arrived within a minute. " + cause.problem(),
				cause.action());
	}

	private @Nullable Advice adviceOf(Kind kind) {
		return this.observations.values()
			.stream()
			.filter((observation) -> observation.kind() == kind)
			.flatMap((observation) -> Stream.ofNullable(observation.advice()))
			.findFirst()
			.orElse(null);
	}

	private Stream<InetSocketAddress> addressesOf(Kind kind) {
		return this.observations.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().kind() == kind)
			.map(Map.Entry::getKey);
	}

	private boolean is(InetSocketAddress address, Kind kind) {
		Observation observation = this.observations.get(address);
		return observation != null && observation.kind() == kind;
	}

	private void record(InetSocketAddress address, Kind kind, @Nullable Advice advice) {
		if (!this.closed) {
			this.observations.put(address, new Observation(kind, advice));
		}
	}

}
