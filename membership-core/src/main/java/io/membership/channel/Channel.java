package io.membership.channel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.runtime.LimitedExecutor;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel of one member: gossips changes, and recovers missed ones through the
 * {@link ChannelExchange}. Confined to the event loop, except for the methods of
 * {@link StateChannel}.
 */
final class Channel implements StateChannel {

	private static final Logger logger = LoggerFactory.getLogger(Channel.class);

	/** Maximum number of concurrent reliable sends of large changes. */
	private static final int MAX_SENDING = 8;

	/** Maximum number of bytes queued for merging off the event loop, or for sending. */
	private static final long MAX_WAITING_BYTES = 64L * 1024 * 1024;

	/** A large change to send reliably, and its remaining recipients. */
	private record Parcel(byte[] encoded, Deque<ClusterMember> receivers) {
	}

	private final NodeRuntime runtime;

	private final ChannelNetwork network;

	private final CapableMembers members;

	private final StateChannelConfig config;

	private final ReplicatedState state;

	private final ChannelMetrics metrics;

	private final ChannelExchange exchange;

	private final int headerBytes;

	/** Runs calls to the state, in order. */
	private final Executor stateCalls;

	private final Deque<Parcel> parcels = new ArrayDeque<>();

	private final Consumer<Channel> onClose;

	private ChannelNetwork.@Nullable Lane lane;

	private int sending;

	private long unsentBytes;

	private long waitingBytes;

	private boolean closed;

	Channel(String self, NodeRuntime runtime, ChannelNetwork network, CapableMembers members, StateChannelConfig config,
			ReplicatedState state, Consumer<Channel> onClose) {
		this.runtime = runtime;
		this.network = network;
		this.metrics = network.channelMetrics().of(config.name());
		this.headerBytes = ChannelMessage.encode(new ChannelMessage.Change(config.name(), new byte[0])).length;
		this.members = members;
		this.config = config;
		this.state = state;
		this.stateCalls = config.onEventLoop() ? Runnable::run : new LimitedExecutor(runtime.blocking(), 1);
		this.exchange = new ChannelExchange(self, runtime, this, members);
		this.onClose = onClose;
	}

	@Override
	public String name() {
		return this.config.name();
	}

	@Override
	public void broadcast(byte[] change) {
		byte[] encoded = ChannelMessage.encode(new ChannelMessage.Change(name(), change));
		onLoop(() -> {
			boolean direct = !this.closed && change.length <= smallChangeBytes()
					&& lane().broadcastDirect(encoded, null);
			if (direct) {
				this.metrics.increment(Counter.BROADCASTS_SMALL);
			}
			else {
				spread(null, encoded, null);
			}
		});
	}

	@Override
	public void broadcast(String key, byte[] change, @Nullable Runnable spread) {
		byte[] encoded = ChannelMessage.encode(new ChannelMessage.Change(name(), change));
		onLoop(() -> spread(key, encoded, spread));
	}

	@Override
	public int smallChangeBytes() {
		return this.network.maxMessageBytes() / 2 - this.headerBytes;
	}

	@Override
	public void exchangeSoon() {
		onLoop(this.exchange::soon);
	}

	@Override
	public void exchangeSoon(String member) {
		onLoop(() -> this.exchange.soon(member));
	}

	@Override
	public ChannelMetrics metrics() {
		return this.metrics;
	}

	@Override
	public void close() {
		onLoop(() -> {
			if (!this.closed) {
				this.closed = true;
				alone();
				this.onClose.accept(this);
			}
		});
	}

	StateChannelConfig config() {
		return this.config;
	}

	boolean isClosed() {
		return this.closed;
	}

	void opened(ChannelNetwork.Lane created) {
		this.lane = created;
		this.exchange.start();
	}

	/** Called when a member that supports channels has appeared. */
	void appeared(boolean wasAlone) {
		this.exchange.appeared(wasAlone);
	}

	/** Called when no other member that supports channels is left. */
	void alone() {
		lane().prune(0);
		this.parcels.clear();
		this.unsentBytes = 0;
	}

	void memberChanged(ClusterMember member, boolean known) {
		call(0, () -> this.state.memberChanged(member, known));
	}

	void refused() {
		this.metrics.increment(Counter.REFUSED);
	}

	void receive(ChannelMessage message, int bytes) {
		this.metrics.add(Counter.BYTES_RECEIVED, bytes);
		if (bytes > this.config.maxStateBytes()) {
			refused();
		}
		else if (message instanceof ChannelMessage.Change change) {
			this.metrics.increment(Counter.CHANGES_RECEIVED);
			merge(change.change(), () -> {
			});
		}
		else {
			this.exchange.receive(message);
		}
	}

	/** Merges a change, relays the part that was new, and continues. */
	void merge(byte[] change, Runnable then) {
		call(change.length, () -> {
			byte[] news = this.state.merge(change);
			onLoop(() -> {
				if (news != null && news.length <= smallChangeBytes()) {
					// a large change was already sent to every member by its origin
					spread(null, ChannelMessage.encode(new ChannelMessage.Change(name(), news)), null);
				}
				then.run();
			});
		});
	}

	/** Calls the state: off the event loop, unless the settings say otherwise. */
	void call(int bytes, Runnable work) {
		if (this.waitingBytes + bytes > MAX_WAITING_BYTES) {
			this.metrics.increment(Counter.OVERFLOWED);
			return;
		}
		boolean counted = bytes > 0 && !this.config.onEventLoop();
		this.waitingBytes += counted ? bytes : 0;
		this.stateCalls.execute(() -> {
			try {
				work.run();
			}
			catch (RuntimeException ex) {
				this.metrics.increment(Counter.STATE_ERRORS);
				logger.atWarn()
					.addKeyValue("channel", name())
					.setCause(ex)
					.log("The state of channel {} threw an exception", name());
			}
			if (counted) {
				this.runtime.execute(() -> this.waitingBytes -= bytes);
			}
		});
	}

	ReplicatedState state() {
		return this.state;
	}

	/** Runs a task on the event loop, immediately if already on it. */
	void onLoop(Runnable work) {
		if (this.runtime.inEventLoop()) {
			work.run();
		}
		else {
			this.runtime.execute(work);
		}
	}

	private void spread(@Nullable String key, byte[] encoded, @Nullable Runnable spread) {
		if (this.closed || this.members.isEmpty()) {
			finished(spread);
		}
		else if (encoded.length - this.headerBytes <= smallChangeBytes()) {
			this.metrics.increment(Counter.BROADCASTS_SMALL);
			if (key != null) {
				lane().queue(encoded, key, spread);
			}
			else {
				lane().queue(encoded, spread);
			}
		}
		else {
			this.metrics.increment(Counter.BROADCASTS_LARGE);
			if (this.unsentBytes + encoded.length > MAX_WAITING_BYTES) {
				// an exchange will find the difference
				this.metrics.add(Counter.SENDS_DROPPED, this.members.size());
			}
			else {
				this.parcels.add(new Parcel(encoded, new ArrayDeque<>(this.members.all())));
				this.unsentBytes += encoded.length;
				sendParcels();
			}
			finished(spread);
		}
	}

	private void sendParcels() {
		while (this.sending < MAX_SENDING) {
			Parcel parcel = this.parcels.peek();
			if (parcel == null) {
				return;
			}
			ClusterMember receiver = parcel.receivers().remove();
			if (parcel.receivers().isEmpty()) {
				this.parcels.remove();
				this.unsentBytes -= parcel.encoded().length;
			}
			this.sending++;
			send(receiver, parcel.encoded(), () -> done(null), this::done);
		}
	}

	private void done(@Nullable Throwable failure) {
		this.sending--;
		if (failure != null) {
			this.metrics.increment(Counter.SENDS_FAILED);
			logger.atDebug().addKeyValue("channel", name()).log("A change was not sent: {}", failure.getMessage());
		}
		sendParcels();
	}

	/** Sends a message reliably to one member. */
	void send(ClusterMember to, byte[] encoded, Runnable sent, Consumer<Throwable> failed) {
		this.metrics.add(Counter.RELIABLE_BYTES_SENT, encoded.length);
		this.network.send(to.address(), encoded, sent, failed);
	}

	private ChannelNetwork.Lane lane() {
		return Objects.requireNonNull(this.lane, "not opened");
	}

	private static void finished(@Nullable Runnable spread) {
		if (spread != null) {
			spread.run();
		}
	}

}
