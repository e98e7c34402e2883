package io.membership.channel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.ObjLongConsumer;

import io.membership.ClusterMember;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.runtime.NodeRuntime;

/**
 * Fetches the state of a channel from another member as early as possible, for
 * {@link StateChannel#catchUp}. Requests are small, so they are repeated with one member
 * after another until one answers: a member may be gone, or not know this one yet. Only
 * the first answer leads to a transfer. Confined to the event loop.
 */
final class CatchUp {

	/** Older members first: they are more likely to have the state. */
	static final Comparator<ClusterMember> BY_AGE = Comparator
		.comparingLong((ClusterMember each) -> MemberDetails.of(each).runId())
		.thenComparing(ClusterMember::name);

	private static final long POLL_NANOS = 10_000_000L;

	/** The delay between requests grows by this step, up to ten steps. */
	private static final long STEP_NANOS = 30_000_000L;

	private static final int MAX_STEPS = 10;

	private static final long REMAINING_PAGES_NANOS = 10_000_000_000L;

	/** Time for a transfer, after which another one is requested. */
	private static final long TRANSFER_NANOS = 3_000_000_000L;

	/** A difference of this size may be only a part, and much may change meanwhile. */
	private static final int LARGE_BYTES = 256 * 1024;

	private final NodeRuntime runtime;

	private final ExtensionHost network;

	private final Map<String, ClusterMember> members;

	private final ObjLongConsumer<ClusterMember> request;

	private final List<LoopCalls.Result<Boolean>> results = new ArrayList<>();

	/** The members that were asked, by the number of the exchange. */
	private final Map<Long, String> asked = new HashMap<>();

	private final Set<String> unavailable = new HashSet<>();

	private boolean running;

	/** Ends the polling of an earlier attempt. */
	private int generation;

	private int attempts;

	private int offset;

	private long nextRequest;

	private long transferUntil;

	CatchUp(NodeRuntime runtime, ExtensionHost network, Map<String, ClusterMember> members,
			ObjLongConsumer<ClusterMember> request) {
		this.runtime = runtime;
		this.network = network;
		this.members = members;
		this.request = request;
	}

	/** Starts to catch up; joins an attempt in progress, whose timeout applies. */
	void start(long timeoutNanos, LoopCalls.Result<Boolean> result) {
		this.results.add(result);
		start(timeoutNanos);
	}

	/**
	 * Called for a full page from any exchange. Takes over the transfer, so that no other
	 * exchange fetches the same entries while the page is being merged.
	 */
	void pageReceived() {
		start(REMAINING_PAGES_NANOS);
		this.transferUntil = this.runtime.nanoTime() + TRANSFER_NANOS;
		this.nextRequest = this.transferUntil;
	}

	/** Asks for the next page, unless this one was useless and no caller is waiting. */
	void pageMerged(boolean changed) {
		if (changed) {
			start(REMAINING_PAGES_NANOS);
			merged(ReplicatedState.PAGE_BYTES);
		}
		else if (this.results.isEmpty()) {
			end();
		}
	}

	private void start(long timeoutNanos) {
		if (!this.running) {
			this.running = true;
			long now = this.runtime.nanoTime();
			this.nextRequest = now;
			this.transferUntil = now;
			this.offset = this.runtime.random().nextInt(Integer.MAX_VALUE);
			poll(this.generation, now, timeoutNanos);
		}
	}

	boolean isRunning() {
		return this.running;
	}

	boolean isTransferring() {
		return isRunning() && this.runtime.nanoTime() - this.transferUntil < 0;
	}

	/** Returns whether an exchange is one of the attempt in progress. */
	boolean includes(long exchange, String member) {
		return member.equals(this.asked.get(exchange));
	}

	/** Returns whether to go on with an answer, because no transfer is in progress. */
	boolean beginTransfer() {
		long now = this.runtime.nanoTime();
		if (now - this.transferUntil < 0) {
			return false;
		}
		this.transferUntil = now + TRANSFER_NANOS;
		this.nextRequest = this.transferUntil;
		return true;
	}

	void unavailable(long exchange, String member) {
		if (includes(exchange, member) && this.unavailable.add(member)) {
			this.nextRequest = this.transferUntil;
		}
	}

	/** Completes after a transfer, or asks for more after a large one. */
	void merged(int bytes) {
		if (bytes < LARGE_BYTES) {
			complete(true);
			return;
		}
		this.transferUntil = this.runtime.nanoTime();
		this.nextRequest = this.transferUntil;
	}

	/** Ends the attempt in progress, if any. */
	void complete(boolean merged) {
		end().forEach((result) -> result.complete(merged));
	}

	private void poll(int polled, long since, long timeoutNanos) {
		if (polled != this.generation) {
			return;
		}
		this.runtime.schedule(POLL_NANOS, () -> poll(polled, since, timeoutNanos));
		long now = this.runtime.nanoTime();
		boolean waitsForJoin = this.network.isJoining() && now - since < timeoutNanos / 2;
		if (now - since >= timeoutNanos) {
			end().forEach((result) -> result
				.fail(new TimeoutException("No member has sent the state of the channel in time")));
		}
		else if (this.unavailable.containsAll(this.members.keySet())) {
			if (!waitsForJoin) {
				complete(false);
			}
		}
		// before a join is merged, the state would reject entries of unknown members
		else if (now - this.nextRequest >= 0 && (!waitsForJoin || this.network.hasJoined())) {
			ask(now);
		}
	}

	/** Asks the members in turn, beginning with a random one of the older half. */
	private void ask(long now) {
		List<ClusterMember> peers = this.members.values()
			.stream()
			.filter((peer) -> !this.unavailable.contains(peer.name()) && this.network.isSupportedBy(peer.name()))
			.sorted(BY_AGE)
			.toList();
		if (!peers.isEmpty()) {
			ClusterMember peer = peers.get((this.offset % ((peers.size() + 1) / 2) + this.attempts) % peers.size());
			long exchange = this.runtime.random().nextLong();
			this.asked.put(exchange, peer.name());
			this.request.accept(peer, exchange);
		}
		this.attempts++;
		this.nextRequest = now + STEP_NANOS * Math.min(this.attempts, MAX_STEPS);
	}

	private List<LoopCalls.Result<Boolean>> end() {
		List<LoopCalls.Result<Boolean>> ended = List.copyOf(this.results);
		this.running = false;
		this.generation++;
		this.results.clear();
		this.asked.clear();
		this.unavailable.clear();
		this.attempts = 0;
		return ended;
	}

}
