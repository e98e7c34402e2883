package io.membership.internal.spi;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.Subscription;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistListener;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.InterfaceAddresses;

/** The operations of a {@link Memberlist} that only this library uses. */
public interface InternalMemberlist extends Memberlist, InternalMembership {

	/** The ways to let a {@linkplain #isConfined() confined} member onto the network. */
	String CONFINEMENT_ADVICE = Exposure.ADVICE;

	static InternalMemberlist of(Memberlist member) {
		return (InternalMemberlist) InternalMembership.of(member);
	}

	/** Creates a member on the given transport. */
	static InternalMemberlist create(MemberlistConfig config, Delegates delegates, TransportFactory transports) {
		return DefaultMemberlist.create(config, delegates, transports);
	}

	/** Returns the addresses of an interface, in the order that a member prefers them. */
	static List<InetAddress> addressesOf(NetworkInterface nic) {
		return InterfaceAddresses.of(nic);
	}

	/** Returns whether the lack of a key keeps this member on the loopback interface. */
	default boolean isConfined() {
		return Exposure.isConfined(config());
	}

	/** Returns whether this member is bound to the loopback interface. */
	default boolean isOnOneMachine() {
		return Exposure.isOnOneMachine(config());
	}

	/**
	 * Names the application, so that a joining member can distinguish its own
	 * application's refusal from another's. Peers only receive a short hash.
	 * @param name applies immediately and to later runs; empty if it is unknown
	 */
	void setApplicationName(String name);

	/** Returns whether the member has found its cluster in its latest run. */
	ArrivalState arrivalState();

	/**
	 * Waits for a step of the current run's arrival.
	 * @param step selects a future, such as {@link ArrivalSteps#whenDecided}
	 * @return completes in the same way, off the event loop; fails if the member stops
	 * first
	 */
	CompletableFuture<?> onArrival(Function<ArrivalSteps, CompletableFuture<?>> step);

	/**
	 * Returns whether this member is adding the initial members of a large cluster.
	 * @return whether the member list is still incomplete for that reason
	 */
	boolean isJoiningLargeCluster();

	/**
	 * Like {@link #join(Collection)}, for a layer that joins on behalf of another thread.
	 * @param fromDelegate the result of {@link #isDelegateThread()} on that thread
	 */
	CompletableFuture<JoinResult> join(Collection<String> addresses, boolean fromDelegate);

	/** Returns whether the caller is a delegate, which must not wait for itself. */
	boolean isDelegateThread();

	/** Returns whether a started member is still recovering from a pause. */
	boolean isStalled();

	/**
	 * Registers an action for each later start, so that a module misses no message.
	 * @param action runs on the starting thread, when the member has its runtime but has
	 * not sent or received anything. An exception fails the start
	 */
	void whenStarting(Runnable action);

	/**
	 * Returns the extension of this member, for the module that provides channels.
	 * @param factory creates the extension if the member has none yet
	 * @return the extension, which survives a restart
	 */
	ProtocolExtension getOrCreateExtension(Supplier<? extends ProtocolExtension> factory);

	/**
	 * Adds a listener whose events are buffered until {@link Subscription#resume()}.
	 * @param name follows "the listener" in the log, as "of member events" does
	 * @param listener is called off the event loop
	 * @return resumes and ends the subscription
	 */
	Subscription subscribePaused(String name, MemberlistListener listener);

	/**
	 * Adds a listener for the outages in which other members may have taken this one for
	 * failed. They are buffered until {@link Subscription#resume()}.
	 * @param listener is called off the event loop, once for each outage
	 * @return resumes and ends the subscription
	 */
	Subscription subscribeToOutagesPaused(Runnable listener);

	/** Returns all counters and gauges, for the starter. Modules may not use them. */
	MemberlistMetrics metrics();

	/** Returns how often this member has refuted a claim about itself. */
	default long refutations() {
		return metrics().count(MemberlistMetrics.Counter.REFUTATIONS);
	}

	/** Returns the total length of this member's pauses so far. */
	default long totalStallNanos() {
		return metrics().totalStallNanos();
	}

	/** Counts an update of the service catalog that was dropped as invalid. */
	default void recordInvalidCatalogUpdate() {
		metrics().increment(GossipDrop.CATALOG_UPDATE_INVALID);
	}

}
