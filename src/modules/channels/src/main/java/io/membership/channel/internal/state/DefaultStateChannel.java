package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.channel.ChannelMetrics;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.SizedState;
import org.jspecify.annotations.Nullable;

/**
 * A channel as the application holds it. It outlives the runs of the member, and passes
 * each call to the {@link Channel} of the current one. Thread-safe.
 */
final class DefaultStateChannel implements StateChannel {

	private record Run(OpenChannels channels, Channel channel) {
	}

	private final DefaultChannels owner;

	private final ChannelDefinition definition;

	private volatile @Nullable Run latestRun;

	private volatile boolean restarted;

	DefaultStateChannel(DefaultChannels owner, ChannelDefinition definition) {
		this.owner = owner;
		this.definition = definition;
	}

	/** Opens the channel in a run of the member. */
	void begin(OpenChannels channels) {
		this.restarted = this.latestRun != null;
		this.latestRun = new Run(channels, channels.open(this.definition));
	}

	/** Returns whether the run in which the application opened it has ended. */
	boolean hasOutlivedItsRun() {
		return this.restarted || (this.latestRun != null && current() == null);
	}

	StateChannelConfig config() {
		return this.definition.config();
	}

	@Nullable Long stateBytes() {
		if (this.definition.state() instanceof SizedState sized) {
			return sized.usedBytes();
		}
		Channel channel = current();
		Integer bytes = (channel != null) ? channel.snapshotBytes() : null;
		return (bytes != null) ? Long.valueOf(bytes) : null;
	}

	@Nullable Channel current() {
		Run run = this.latestRun;
		return (run != null && !run.channels().isStopped()) ? run.channel() : null;
	}

	@Override
	public String name() {
		return config().name();
	}

	@Override
	public void broadcast(byte[] change) {
		if (change.length > config().maxStateBytes()) {
			throw new IllegalArgumentException("A change of " + change.length + " bytes is over the limit of "
					+ config().maxStateBytes() + " bytes of channel '" + name() + "'");
		}
		// Otherwise, the exchange at the next start carries the change.
		ifRunning((channel) -> channel.broadcast(change));
	}

	@Override
	public CompletableFuture<@Nullable Void> flush() {
		return this.<@Nullable Void>call((channel) -> channel.flush(this.owner.handoverTimeout()));
	}

	@Override
	public CompletableFuture<Boolean> catchUp(Duration timeout) {
		return call((channel) -> channel.catchUp(timeout));
	}

	@Override
	public void exchangeSoon() {
		ifRunning(Channel::exchangeSoon);
	}

	@Override
	public void exchangeSoon(String member) {
		ifRunning((channel) -> channel.exchangeSoon(member));
	}

	@Override
	public ChannelMetrics metrics() {
		return this.definition.metrics();
	}

	@Override
	public void close() {
		// The lock keeps a starting run, or a new channel of this name, from coming
		// between the two steps.
		synchronized (this.owner) {
			this.owner.remove(this);
			ifRunning(Channel::close);
		}
	}

	private void ifRunning(Consumer<Channel> action) {
		Channel channel = current();
		if (channel != null) {
			action.accept(channel);
		}
	}

	private <T extends @Nullable Object> CompletableFuture<T> call(Function<Channel, CompletableFuture<T>> action) {
		Channel channel = current();
		return (channel != null) ? action.apply(channel)
				: CompletableFuture.failedFuture(this.owner.notRunningException());
	}

}
