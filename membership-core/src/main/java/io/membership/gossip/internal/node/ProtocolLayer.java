package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.channel.ChannelNetwork;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.TransportConfig;
import io.membership.gossip.internal.send.BroadcastQueue;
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
		 * Creates a queue for broadcasts of the layer. Queues are drained in the order of
		 * their creation, after membership and before the broadcasts of
		 * {@link Memberlist#broadcast}.
		 * @return a new queue, confined to the event loop
		 */
		BroadcastQueue newQueue();

		/**
		 * Creates a queue for broadcasts that should arrive in order: among the least
		 * transmitted, the oldest is sent first.
		 * @return a new queue, confined to the event loop
		 */
		BroadcastQueue newOrderedQueue();

		/**
		 * Returns the network that the layer's channels use.
		 * @return the network of the channels
		 */
		ChannelNetwork channelNetwork();

		/**
		 * Sends a message, in one packet, to the sponsor of this member: the seed that
		 * introduces it to the cluster. Works once, after the first join.
		 * @param message a message that the sponsor should send to all members
		 * @return whether there is a sponsor
		 */
		boolean sendToSponsor(byte[] message);

		/**
		 * Ends the sponsorship of a member; see {@link #sendToSponsor}.
		 * @param name the name of the member
		 * @return whether this member was its sponsor
		 */
		boolean endSponsorship(String name);

		/**
		 * Leaves the cluster. Waits for pending joins that have made this member known,
		 * then sends every other member the layer's leave message followed by the
		 * gossip-level leave, so that they arrive in that order.
		 * @param farewell creates the layer's leave message once no join is pending
		 * @param limit how long to retransmit to members that do not respond
		 * @param told called on the event loop when every other member has acknowledged
		 * the leave; never called if the limit expires first
		 */
		void leave(Supplier<byte[]> farewell, Duration limit, Runnable told);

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
		 * Exchanges the full state with a member, as push/pull does at intervals. The
		 * state that this member sends is collected after this call.
		 * @param member the member
		 * @param ended called on the event loop with {@code null} when the other side has
		 * the state, or with the cause of the failure
		 */
		void exchangeState(Member member, Consumer<@Nullable IOException> ended);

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

		/**
		 * Exchanges the full state with a random member, to catch up on missed updates.
		 * Does nothing if such an exchange began less than a second ago.
		 */
		void catchUp();

	}

}
