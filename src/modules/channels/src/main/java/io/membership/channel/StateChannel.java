package io.membership.channel;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.internal.spi.ExtensionHost;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link ReplicatedState} in sync between all members that have opened a channel
 * of the same name, like Alertmanager's channels. Changes are broadcast reliably, and
 * those of one member arrive in order. Periodically, and soon after a member has appeared
 * or a change was lost, two members compare their states and send each other the missing
 * parts.
 * <p>
 * Only members that have {@link Channels} participate; Serf agents and Go members receive
 * no messages of a channel. With Serf's protocol, a member announces its channels with
 * the tag {@value #TAG}.
 * <p>
 * Every method may be called from any thread and never blocks.
 *
 * @since 0.1.0
 */
public interface StateChannel extends AutoCloseable {

	/**
	 * The tag by which a member announces that it supports channels. The cluster sets and
	 * removes it, in addition to the tags of the application.
	 */
	String TAG = ExtensionHost.TAG;

	/**
	 * Returns the name of the channel.
	 * @return the name
	 */
	String name();

	/**
	 * Sends a change to the other members. This member must already have applied it to
	 * its own copy. A change that exceeds about 1 MiB or finds the send queue full is
	 * <em>deferred</em>: the other members are asked to exchange states with this one
	 * instead, which takes longer, and is counted. While this member is not running,
	 * nothing is sent: the change is passed on with its copy after the next start.
	 * @param change the change, in the form that {@link ReplicatedState#merge} accepts
	 * @throws IllegalArgumentException if it exceeds
	 * {@link StateChannelConfig#maxStateBytes()}
	 */
	void broadcast(byte[] change);

	/**
	 * Waits until the changes broadcast so far would survive a crash of this member:
	 * another member with a complete copy has merged them, unless no other member holds
	 * the state. It also waits for the acknowledgments of the other members, but only
	 * while they make progress, so a member that has stalled may still lack the changes.
	 * <p>
	 * If no other member has the state yet, all present members must acknowledge the
	 * changes. One that is still fetching must also finish its fetch if it has missed any
	 * of them since the previous flush; otherwise, it may still lack older changes. A
	 * holder that is declared failed still counts for five minutes, unless it has left or
	 * its process is known to have exited.
	 * <p>
	 * The confirmation is an exchange of the states, so flush batches rather than single
	 * changes if the state has no {@linkplain ReplicatedState#digest() digest}. A member
	 * that is still searching for its cluster or fetching the state finishes that first.
	 * Do not wait for the result in a method of the state, or with a lock that one needs.
	 * @return completes off the event loop; fails if this member is not running, cannot
	 * fetch the state, or shuts down first, or if another holder exists but none has
	 * confirmed the changes within {@code membership.leave.timeout} of the last
	 * acknowledgment or confirmed page of a map, or if no holder has merged them and a
	 * present member acknowledges nothing for over a minute
	 */
	CompletableFuture<@Nullable Void> flush();

	/**
	 * Fetches the state from another member immediately. Opening the channel does that
	 * too, so call this only to wait for the state, to learn whether there was one, or to
	 * refresh an outdated copy.
	 * <p>
	 * While a call is waiting, this member counts as lacking the state, and answers no
	 * other member's catch-up. If the first call times out, that continues while this
	 * member keeps trying in the background. Once all members with the state have left or
	 * failed, its next change starts a new state, as on one side of a network partition.
	 * @param timeout the longest time to wait once this member has found its cluster, or
	 * is the first of it; if another call is already waiting, its timeout applies
	 * @return completes off the event loop with {@code true} when the state of another
	 * member has been merged, or with {@code false} if no known member has the state. The
	 * first call also counts the fetch at the opening. Fails with a
	 * {@link java.util.concurrent.TimeoutException} if none has sent it in time, and with
	 * an {@link IllegalStateException} if this member is not running or could not join
	 */
	CompletableFuture<Boolean> catchUp(Duration timeout);

	/** Exchanges the state with a random member soon. */
	void exchangeSoon();

	/**
	 * Exchanges the state soon with a member that has changes which this one lacks.
	 * @param member the name of the member; if the channel does not know it, a random one
	 * is used instead
	 */
	void exchangeSoon(String member);

	/**
	 * Returns the counters of the channel.
	 * @return a live view of the metrics
	 */
	ChannelMetrics metrics();

	/**
	 * Closes the channel on this member. The state keeps its contents, and the name can
	 * be opened again immediately. Idempotent.
	 */
	@Override
	void close();

}
