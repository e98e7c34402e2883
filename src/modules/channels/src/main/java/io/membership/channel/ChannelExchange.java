package io.membership.channel;

import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMessage.Difference;
import io.membership.channel.ChannelMessage.Digest;
import io.membership.channel.ChannelMessage.Request;
import io.membership.channel.ChannelMessage.Summary;
import io.membership.channel.ChannelMessage.Unavailable;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.gossip.internal.node.ExtensionHost;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the differences between the states of two members and exchanges them: <pre>
 * A: summary, a hash of my digest     -&gt; B: equal to mine? then done
 * A                                   &lt;- B: otherwise my digest
 * A: what you do not know, my digest -&gt; B: merges
 * A: merges                           &lt;- B: what you do not know
 * </pre> As long as the states are the same, an exchange is one message of some dozen
 * bytes, however large the state is. Each message goes to a member whose address is known
 * from the membership, and a member accepts the second and third only if it waits for
 * them, which limits what forged messages can do.
 * <p>
 * What one member has missed, others may have missed too, for example in a partition. So
 * a member whose state was changed by an exchange follows up with a few random members.
 * Confined to the event loop.
 */
final class ChannelExchange {

	private static final Logger logger = LoggerFactory.getLogger(ChannelExchange.class);

	private static final int MAX_EXPECTED = 256;

	/**
	 * Number of consecutive early exchanges that may fail before falling back to the
	 * interval.
	 */
	private static final int MAX_RETRIES = 3;

	/** Number of members that exchange their states with a new member, on average. */
	private static final double WELCOMES = 3;

	private static final long SOON_NANOS = 300_000_000L;

	private static final long FOLLOW_UP_NANOS = 1_000_000_000L;

	private static final long LATER_NANOS = 2_000_000_000L;

	/** Limits the requests that one member receives to about a hundred per second. */
	private static final long PER_MEMBER_NANOS = 10_000_000L;

	private static final int SCALE_THRESHOLD = 32;

	private final String self;

	private final NodeRuntime runtime;

	private final Channel channel;

	private final StateCalls state;

	private final ExtensionHost network;

	private final Map<String, ClusterMember> members;

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(5));

	/** Exchanges that this member began, waiting for a digest. */
	private final OpenExchanges begun;

	/** Exchanges in which this member has sent its digest. */
	private final OpenExchanges answered;

	/** Members that have changes which this one lacks. */
	private final Set<String> ahead = new LinkedHashSet<>();

	/** Members to exchange states with when they appear. */
	private final Set<String> expected = new LinkedHashSet<>();

	private final CatchUp catchUp;

	private boolean earlyPending;

	/** The remaining exchanges that pass on what this member has learned in one. */
	private int followUps;

	private int retries;

	ChannelExchange(String self, NodeRuntime runtime, Channel channel, StateCalls state, ExtensionHost network,
			Map<String, ClusterMember> members) {
		this.state = state;
		this.network = network;
		this.self = self;
		this.runtime = runtime;
		this.channel = channel;
		this.members = members;
		this.begun = new OpenExchanges(runtime, channel.metrics());
		this.answered = new OpenExchanges(runtime, channel.metrics());
		this.catchUp = new CatchUp(runtime, network, members,
				(peer, exchange) -> send(peer, new Request(channel.name(), self, exchange)));
	}

	CatchUp catchUp() {
		return this.catchUp;
	}

	void start() {
		long interval = this.channel.config().exchangeInterval().toNanos();
		if (interval > 0) {
			this.runtime.schedule(this.runtime.random().nextLong(interval), this::tick);
		}
	}

	/** Schedules an exchange soon, with a random member. */
	void soon() {
		early(SOON_NANOS);
	}

	/**
	 * Schedules an exchange soon, with a member that has changes which this one lacks.
	 * All others may lack them too, so the time grows with the cluster.
	 */
	void soon(String member) {
		if (this.members.containsKey(member)) {
			this.ahead.add(member);
		}
		whenAppeared(member);
		early(SOON_NANOS + this.members.size() * PER_MEMBER_NANOS);
	}

	/** Schedules an exchange with a member when it appears, unless it is present. */
	void whenAppeared(String member) {
		if (!this.members.containsKey(member) && this.expected.add(member) && this.expected.size() > MAX_EXPECTED) {
			this.expected.remove(this.expected.iterator().next());
		}
	}

	/**
	 * Called when a member has appeared. A member that was alone exchanges states soon.
	 * Of the others, only some do: if all did, a large cluster would flood each new
	 * member.
	 */
	void appeared(String member, boolean wasAlone) {
		if (this.expected.remove(member)) {
			soon(member);
		}
		else if (wasAlone) {
			early(SOON_NANOS);
		}
		else if (this.runtime.random().nextDouble() * this.members.size() < WELCOMES) {
			this.ahead.add(member);
			early(LATER_NANOS);
		}
	}

	void receive(ChannelMessage message) {
		if (message instanceof Summary summary) {
			compare(summary);
		}
		else if (message instanceof Digest digest) {
			if (this.catchUp.includes(digest.exchange(), digest.sender()) ? this.catchUp.beginTransfer()
					: this.begun.take(digest.exchange(), digest.sender()) != null) {
				notifyDifference(digest);
			}
		}
		else if (message instanceof Difference difference) {
			receive(difference);
		}
		else if (message instanceof Request request) {
			answer(request);
		}
		else if (message instanceof Unavailable unavailable) {
			this.catchUp.unavailable(unavailable.exchange(), unavailable.sender());
		}
	}

	private void early(long withinNanos) {
		if (this.earlyPending || this.channel.isClosed()) {
			return;
		}
		this.earlyPending = true;
		this.runtime.schedule(withinNanos / 10 + this.runtime.random().nextLong(withinNanos), () -> {
			this.earlyPending = false;
			if (this.catchUp.isRunning()) {
				// do not transfer the whole state twice
				early(FOLLOW_UP_NANOS);
				return;
			}
			begin();
			if (!this.ahead.isEmpty()) {
				early(SOON_NANOS);
			}
			else if (this.followUps > 0) {
				this.followUps--;
				early(FOLLOW_UP_NANOS);
			}
		});
	}

	private void tick() {
		if (this.channel.isClosed()) {
			return;
		}
		long interval = scaled(this.channel.config().exchangeInterval().toNanos(), this.members.size() + 1);
		// 0.5 to 1.5 times the interval, so that members do not synchronize
		this.runtime.schedule(interval / 2 + this.runtime.random().nextLong(interval), this::tick);
		this.begun.expire();
		this.answered.expire();
		this.retries = 0;
		begin();
	}

	/**
	 * Scales the interval as the gossip layer's push/pull does: one more interval for
	 * each doubling.
	 */
	static long scaled(long intervalNanos, int members) {
		long factor = 1;
		for (long size = SCALE_THRESHOLD; size < members; size *= 2) {
			factor++;
		}
		return factor * intervalNanos;
	}

	private void begin() {
		ClusterMember peer = nextAhead();
		if (this.members.isEmpty() || this.channel.isClosed()) {
			return;
		}
		if (peer != null && isSupported(peer)) {
			begin(peer);
			return;
		}
		List<ClusterMember> peers = this.members.values().stream().filter(this::isSupported).toList();
		if (peers.isEmpty()) {
			// the capability is unknown for a moment if a Go member has relayed the join
			retry();
		}
		else {
			begin(peers.get(this.runtime.random().nextInt(peers.size())));
		}
	}

	private boolean isSupported(ClusterMember peer) {
		return this.network.isSupportedBy(peer.name());
	}

	private void retry() {
		if (this.retries++ < MAX_RETRIES) {
			early(LATER_NANOS);
		}
	}

	/** Takes the next member that is still present and discards the others. */
	private @Nullable ClusterMember nextAhead() {
		Iterator<String> names = this.ahead.iterator();
		while (names.hasNext()) {
			ClusterMember member = this.members.get(names.next());
			names.remove();
			if (member != null) {
				return member;
			}
		}
		return null;
	}

	private void begin(ClusterMember peer) {
		long exchange = this.runtime.random().nextLong();
		this.begun.remember(exchange, peer.name(), false);
		this.channel.metrics().increment(Counter.EXCHANGES);
		withDigest((digest, hash) -> send(peer, new Summary(this.channel.name(), this.self, exchange, hash)));
	}

	/**
	 * While this member catches up itself, younger members wait for it and older ones do
	 * not, so members that start together never wait for each other.
	 */
	private void answer(Request request) {
		ClusterMember peer = this.members.get(request.sender());
		if (peer == null || !isSupported(peer)) {
			return;
		}
		if (!this.catchUp.isRunning()) {
			if (this.answered.remember(request.exchange(), peer.name(), true)) {
				withDigest((digest, hash) -> send(peer,
						new Digest(this.channel.name(), this.self, request.exchange(), digest)));
			}
		}
		else if (this.channel.isYoungerThan(peer)) {
			send(peer, new Unavailable(this.channel.name(), this.self, request.exchange()));
		}
	}

	private void compare(Summary summary) {
		ClusterMember peer = this.members.get(summary.sender());
		// during a transfer, the peer would send the same page again
		if (peer == null || !isSupported(peer) || this.catchUp.isTransferring()) {
			return;
		}
		withDigest((digest, hash) -> {
			// an exchange that is not remembered cannot continue, so ignore it
			if (!Arrays.equals(hash, summary.hash())
					&& this.answered.remember(summary.exchange(), peer.name(), false)) {
				send(peer, new Digest(this.channel.name(), this.self, summary.exchange(), digest));
			}
		});
	}

	private void notifyDifference(Digest remote) {
		ClusterMember peer = this.members.get(remote.sender());
		if (peer == null) {
			return;
		}
		this.begun.remember(remote.exchange(), peer.name(), false);
		difference(remote.digest(), (digest, difference) -> send(peer,
				new Difference(this.channel.name(), this.self, remote.exchange(), false, digest, difference)));
	}

	private void receive(Difference remote) {
		OpenExchanges.Waiting waiting = (remote.last() ? this.begun : this.answered).take(remote.exchange(),
				remote.sender());
		if (waiting == null) {
			return;
		}
		ClusterMember peer = this.members.get(remote.sender());
		Runnable then = () -> {
			if (remote.last() && this.catchUp.includes(remote.exchange(), remote.sender())) {
				// without a digest, another request would fetch the whole state again
				this.catchUp.merged(this.state.hasDigest() ? remote.difference().length : 0);
			}
			else if (!remote.last() && peer != null) {
				difference(remote.digest(), (digest, difference) -> {
					if (difference.length > 0 || waiting.requested()) {
						send(peer, new Difference(this.channel.name(), this.self, remote.exchange(), true, new byte[0],
								difference));
					}
				});
			}
		};
		if (remote.difference().length > 0) {
			merge(remote.difference(), then);
		}
		else {
			then.run();
		}
	}

	private void merge(byte[] difference, Runnable then) {
		boolean page = difference.length >= ReplicatedState.PAGE_BYTES;
		if (page) {
			this.catchUp.pageReceived();
		}
		this.state.merge(difference, (changed) -> {
			then.run();
			if (page) {
				this.catchUp.pageMerged(changed && this.state.hasDigest());
			}
			if (changed) {
				// log2 of the cluster size, as gossip needs to reach all members
				this.followUps = Integer.SIZE - Integer.numberOfLeadingZeros(this.members.size());
				early(FOLLOW_UP_NANOS);
			}
		}, this::soon);
	}

	private void difference(byte[] remoteDigest, BiConsumer<byte[], byte[]> then) {
		this.state.call(remoteDigest.length, (replica) -> {
			byte[] difference = replica.difference(remoteDigest);
			byte[] digest = replica.digest();
			this.channel.onLoop(() -> then.accept(digest, (difference != null) ? difference : new byte[0]));
		}, this::soon);
	}

	private void withDigest(BiConsumer<byte[], byte[]> then) {
		this.state.call(0, (replica) -> {
			byte[] digest = replica.digest();
			byte[] hash = StateCalls.hash(replica, digest);
			this.channel.onLoop(() -> then.accept(digest, hash));
		}, this::soon);
	}

	private void send(ClusterMember to, ChannelMessage message) {
		byte[] encoded = ChannelMessage.encode(message);
		ChannelMetrics metrics = this.channel.metrics();
		int limit = this.channel.config().maxStateBytes();
		if (encoded.length > limit) {
			metrics.increment(Counter.REFUSED);
			if (this.warnings.tryAcquire(this.runtime.nanoTime())) {
				logger.warn("Missed changes of channel {} cannot be repaired: {} bytes are over the limit of {}",
						this.channel.name(), encoded.length, limit);
			}
			return;
		}
		metrics.add(Counter.BYTES_SENT, encoded.length);
		this.network.sendOnStream(to.address(), new Message.Extension(Message.Extension.Kind.CHANNEL, encoded),
				() -> this.retries = 0, (failure) -> {
					metrics.increment(Counter.EXCHANGES_FAILED);
					retry();
				});
	}

}
