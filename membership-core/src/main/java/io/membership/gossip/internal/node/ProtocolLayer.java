package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.channel.ChannelNetwork;
import io.membership.channel.Topic;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.TransportConfig;
import io.membership.gossip.internal.send.Disseminator;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * A protocol layered on gossip, as Serf is on memberlist. Unlike an application's
 * delegates, a layer's delegates are called synchronously <em>on the event loop</em>,
 * though never from within a call into the {@link Memberlist}. They must not block, and
 * the layer must call application code on another thread. The merge and alive delegates,
 * which can veto, and the observer are still called off the event loop.
 */
public interface ProtocolLayer {

	/**
	 * Returns the callbacks of the layer. Called once.
	 * @return the delegates; merge, alive and observer are called off the event loop
	 */
	Delegates delegates();

	/**
	 * Returns the mailbox metrics of the application listeners that subscribed to the
	 * layer. They become part of the member's metrics.
	 * @return the live metrics
	 */
	MailboxMetrics listeners();

	/**
	 * Called when the sockets of the member are bound, by {@link Memberlist#start()} on
	 * the calling thread. From then on the layer can run tasks on the event loop.
	 * @param runtime the member's event loop, clock and randomness
	 * @param context the parts of the member that the layer may use
	 */
	void bound(NodeRuntime runtime, Context context);

	/** Called on the event loop when the member has started, before any delegate. */
	void started();

	/**
	 * Called on the event loop when a first join through the configured seeds begins. A
	 * call of {@link #joined} follows.
	 */
	default void joining() {
	}

	/**
	 * Called on the event loop when that join has completed and the received states have
	 * been merged. Until an address is reached, the join is retried.
	 * @param reached the number of addresses that were reached
	 */
	default void joined(int reached) {
	}

	/** The parts of a member that its layer may use. */
	interface Context {

		/**
		 * Returns the API of the member for the layer. Its futures complete on the event
		 * loop.
		 * @return the member
		 */
		Memberlist memberlist();

		/**
		 * Returns the memory budget, which the layers share.
		 * @return the budget
		 */
		MemoryBudget memory();

		/**
		 * Returns the factory of the layer's broadcast queues. Gossip drains them in the
		 * order of their creation, after membership and before the broadcasts of
		 * {@link Memberlist#broadcast}.
		 * @return the disseminator, confined to the event loop
		 */
		Disseminator broadcasts();

		/**
		 * Sets the receiver of the layer's direct broadcasts.
		 * @param listener gets the payloads of the user messages
		 */
		void receiveBroadcasts(Topic.Listener listener);

		/**
		 * Runs a callback when all members have acknowledged the direct broadcasts so
		 * far.
		 * @param acknowledged called on the event loop
		 */
		void flush(Runnable acknowledged);

		/**
		 * Returns the network that the layer's channels use.
		 * @return the network of the channels
		 */
		ChannelNetwork channelNetwork();

		/**
		 * Leaves the cluster. Waits for pending joins that have made this member known,
		 * then lets the layer announce its leave, and then announces the gossip-level
		 * leave.
		 * @param farewell sends the layer's leave message, and then runs its argument
		 * @param limit the time after which the layer stops waiting
		 * @param done called on the event loop when the other members have been notified
		 */
		void leave(Consumer<Runnable> farewell, Duration limit, Runnable done);

		/**
		 * Returns the reply address of a message if this member may send to it. If
		 * unknown peers can forge messages, it must be the address of a known member; see
		 * {@link TransportConfig#strictSource()}.
		 * @param address 4 or 16 bytes from the wire
		 * @param port the port
		 * @return the address, or {@code null} if it is invalid or nothing may be sent
		 * there
		 */
		@Nullable InetSocketAddress replyAddress(byte @Nullable [] address, int port);

		/**
		 * Adds a member of a snapshot, to rejoin through it. Call it when the layer
		 * starts.
		 * @param name its name
		 * @param address IP address and port, as {@code host:port}
		 */
		void lookFor(String name, String address);

		/**
		 * Returns whether the name of a failed or left member has a pending claim from
		 * another address.
		 * @param name the name
		 * @return whether it is
		 */
		boolean isClaimed(String name);

		/**
		 * Stops or resumes all traffic of the member, as if its network cable were
		 * unplugged, so that it can withdraw temporarily.
		 * @param detach whether to stop the traffic
		 */
		void detach(boolean detach);

		/**
		 * Checks over TCP whether a node uses this member's name, even while the member
		 * is detached.
		 * @param address the address of the other node
		 * @param answer called on the event loop: whether the node is alive and uses the
		 * name
		 */
		void askForOwnName(InetSocketAddress address, Consumer<Boolean> answer);

		/**
		 * Sends a request to the same layer of a member by TCP.
		 * @param member the member; it must run this library
		 * @param request the request
		 * @param answer called on the event loop with the answer
		 * @param failed called on the event loop instead if there is none
		 */
		void request(Member member, byte[] request, Consumer<byte[]> answer, Consumer<IOException> failed);

		/**
		 * Sets the handler for requests from the same layer on other members.
		 * @param handler called on the event loop with each request, untrusted bytes;
		 * returns the answer, or {@code null} for none
		 */
		void answerRequests(Function<byte[], byte @Nullable []> handler);

	}

}
