package io.membership.channel.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.Topics;

/** Gives the other modules access to the topics of a member. */
public interface InternalChannels extends Channels {

	static InternalChannels of(Channels channels) {
		return (InternalChannels) channels;
	}

	/** Opens a channel whose state is meant for some members, or flushes differently. */
	StateChannel open(StateChannelConfig settings, ReplicatedState state, Audience audience);

	/**
	 * Announces the scope of this member's maps, so that members with another one need
	 * not ask it or send to it. A member with several scopes announces none.
	 * @param scope a short hash
	 */
	void announceScope(String scope);

	/**
	 * Returns the topics of the latest run, which are confined to its event loop.
	 * @throws IllegalStateException if the member has not been started
	 */
	Topics topics();

	/**
	 * Checks that the started member can open a channel.
	 * @throws io.membership.ConfigException if its tags leave no room to announce that
	 */
	void checkTagFits();

	TopicMetrics metrics();

	/**
	 * Waits until each open channel has its state, or knows that no member has one.
	 * @return completes off the event loop; fails with an
	 * {@link io.membership.internal.spi.ArrivalException} if a state cannot be fetched,
	 * and otherwise if the member is not running
	 */
	CompletableFuture<?> whenFetched();

	/** Returns whether a channel has its state in the current run. Takes no lock. */
	boolean isCaughtUp(StateChannel channel);

	/**
	 * Returns whether a channel is caught up, and no entry is missing for lack of room.
	 * Takes no lock.
	 */
	boolean isComplete(StateChannel channel);

	/** Returns the status of each open channel. */
	List<ChannelStatus> statuses();

	/**
	 * Returns the size of a state that is sent as a whole, divided by the largest size
	 * that this member accepts, or NaN for any other channel.
	 */
	double usage(String channel);

	/** Passes on the name of each open channel, and of each that is opened later. */
	void forEachChannel(Consumer<String> observer);

	/** Returns whether a channel is open that is not part of the protocol. */
	boolean hasChannelOffEventLoop();

	/** Sets the time within which a flush must be confirmed. */
	void setLeaveTimeout(Duration timeout);

}
