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
 * A protocol on top of gossip, as Serf is on memberlist. Unlike the delegates of an
 * application, those of a layer are called <em>on the event loop</em>, immediately, and
 * never from within a call into the {@link Memberlist}. They share the thread that owns
 * the state of the member, so they must not block. The layer must call its own users on
 * another thread. The merge and alive delegates, which can veto, and the observer are
 * called off the event loop, like those of an application.
 *
 * @since 0.1.0
 */
public interface ProtocolLayer {

	/**
	 * Returns the callbacks of the layer. Called once.
	 * @return the delegates; merge, alive and observer are called off the event loop
	 */
	Delegates delegates();

	/**
	 * Returns the figures of the application's listeners that subscribed to the layer.
	 * They become part of the metrics of the member.
	 * @return the live figures
	 */
	MailboxMetrics listeners();

	/**
	 * Called when the sockets of the member are bound, by {@link Memberlist#start()} on
	 * the thread of its caller. From then on the layer can run tasks on the event loop.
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
	 * Called on the event loop when that join has ended and the received states have been
	 * merged. Until an address is reached, further joins follow.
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
		 * Returns the memory for what other nodes say, which the layers share.
		 * @return the memory
		 */
		MemoryBudget memory();

		/**
		 * Creates a queue for broadcasts of the layer. Queues are drained in the order of
		 * their creation, after membership and before the broadcasts of
		 * {@link Memberlist#broadcast}.
		 * @return a new queue, confined to the event loop
		 */
		BroadcastQueue newLane();

		/**
		 * Creates such a queue for broadcasts that should arrive in their order: of the
		 * least transmitted ones the oldest goes first.
		 * @return a new queue, confined to the event loop
		 */
		BroadcastQueue newOrderedLane();

		/**
		 * Returns what channels of the layer need of the member.
		 * @return the network of the channels
		 */
		ChannelNetwork channelNetwork();

		/**
		 * Sends a message, in one packet, to the sponsor of this member: the seed that
		 * introduces it to the cluster. Works once, after the first join.
		 * @param message a message that the sponsor should send to all members
		 * @return whether there is a sponsor
		 */
		boolean tellSponsor(byte[] message);

		/**
		 * Ends the sponsorship of a member; see {@link #tellSponsor}.
		 * @param name the name of the member
		 * @return whether this member was its sponsor
		 */
		boolean endSponsorship(String name);

		/**
		 * Lets this member leave. First lets the joins end that have made it known to
		 * others. Then sends a farewell to every other member, and then that this one is
		 * gone, so that each member has the farewell by then.
		 * @param farewell creates the farewell when no join is open any more
		 * @param limit longest time for which the messages to members that do not answer
		 * are repeated
		 * @param told called on the event loop when every other member has acknowledged
		 * the leave; not if some do not within the limit
		 */
		void leave(Supplier<byte[]> farewell, Duration limit, Runnable told);

		/**
		 * Returns the reply address of a message if this member may send to it. Where
		 * strangers can forge messages, it must be the address of a known member; see
		 * {@link TransportConfig#strictSource()}.
		 * @param address 4 or 16 bytes from the wire
		 * @param port the port
		 * @return the address, or {@code null} if it is invalid or nothing may be sent
		 * there
		 */
		@Nullable InetSocketAddress replyAddress(byte @Nullable [] address, int port);

		/**
		 * Looks for a member of an earlier run as for one that has failed, until it
		 * returns.
		 * @param name its name
		 * @param address IP address and port, as {@code host:port}
		 */
		void lookFor(String name, String address);

		/**
		 * Returns whether the name of a member that is gone is claimed by another
		 * address, to which it is about to move.
		 * @param name the name
		 * @return whether it is
		 */
		boolean isClaimed(String name);

		/**
		 * Stops or resumes all traffic of the member, as if its network cable was pulled.
		 * For a member that must not take part for a while, but may return.
		 * @param detach whether to stop the traffic
		 */
		void detach(boolean detach);

		/**
		 * Asks a node by TCP whether it has the name of this member, even while the
		 * member is detached.
		 * @param address the address of the other node
		 * @param answer called on the event loop: whether the node lives and has the name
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
		 * Sets what answers the requests of the same layer of other members.
		 * @param handler called on the event loop with each request, untrusted bytes;
		 * returns the answer, or {@code null} for none
		 */
		void answerRequests(Function<byte[], byte @Nullable []> handler);

		/**
		 * Exchanges the full state with a random member, to get what gossip has missed.
		 * Does nothing if such an exchange began less than a second ago.
		 */
		void catchUp();

	}

}
