package io.membership.internal.spi;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.gossip.internal.ChannelSupport;
import org.jspecify.annotations.Nullable;

/**
 * All that a {@link ProtocolExtension} can do in one run of a member: use its runtime,
 * learn about its peers, send to them, and report to its meters. The extension receives
 * through its {@link ExtensionHandler}. Confined to the event loop, unless a method says
 * otherwise.
 */
public interface ExtensionHost {

	/**
	 * The tag by which a member with Serf's protocol announces that it supports channels.
	 * With memberlist's protocol, the operations on the tag have no effect.
	 */
	String TAG = ChannelSupport.TAG;

	/** Returns the name of the member. Any thread. */
	String name();

	/** Returns the id of this run. Any thread. */
	long runId();

	/** Returns the event loop, the clock and the randomness. Any thread. */
	NodeRuntime runtime();

	/** Returns the budget for data from other members. Any thread. */
	MemoryBudget memory();

	/** Returns the listener calls that a shutdown waits for. Any thread. */
	RunningListeners runningListeners();

	/**
	 * Returns the helper that runs calls on the event loop and completes their futures on
	 * another thread. Any thread.
	 */
	LoopCalls loopCalls();

	/**
	 * Checks that this member can announce the {@link #TAG}. Any thread.
	 * @throws IllegalStateException if it speaks a version of Serf's protocol without
	 * tags
	 * @throws ConfigException if there is no room for the tag
	 */
	void checkTagFits();

	/**
	 * Sets whether the {@link #TAG} should announce support for channels. Any thread.
	 */
	void setTagRequired(boolean required);

	/** Announces a change of the {@link #TAG}, unless already done. */
	void announceTagChange();

	/**
	 * Announces a scope beside the {@link #TAG}, as long as the other tags leave room for
	 * it. Any thread.
	 * @param scope {@code null} for none
	 */
	void announceScope(@Nullable String scope);

	/** Returns the scope that a member announces, or {@code null}. */
	@Nullable String scopeOf(String member);

	/**
	 * Returns whether this member has lost its name, or has regained it so recently that
	 * it may not see its peers yet. A lost address does not count, because it may never
	 * return.
	 */
	boolean isRejoining();

	/** Returns the known members, as the application sees them. */
	List<ClusterMember> members();

	/** Returns whether a member has announced the extension. */
	boolean isSupportedBy(String member);

	/** Returns the steps by which this member finds its cluster. */
	ArrivalSteps arrival();

	/** Returns whether other members cannot reach the advertised address. */
	boolean isUnreachable();

	/**
	 * Describes a member with the extension that has failed, but still answers at the
	 * seed address where it has admitted this one. The result may be outdated by the
	 * check that each call starts, so call again until it is empty.
	 * @param scope selects members by the scope that they announce
	 */
	Optional<String> findHiddenMember(Predicate<@Nullable String> scope);

	/** Stretches an interval in a large cluster, as push/pull does. */
	long scaleInterval(long intervalNanos, int members);

	/** Queues a message on the link to a member, for what exceeds a packet. */
	void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer);

	/** Returns the size of the largest message that fits into a packet. */
	int maxMessageBytes();

	/** Sends a message in a packet. */
	void sendPacket(InetSocketAddress to, ExtensionMessage message);

	/**
	 * Sends a message on a stream, and calls one of the callbacks. If it would exceed the
	 * memory budget for streams, it sends only one at a time to each member and fails the
	 * others, because an outsider can replay a request that has a large response.
	 */
	void sendOnStream(InetSocketAddress to, ExtensionMessage message, Runnable sent, Consumer<IOException> failed);

	/** Asks a peer for its capabilities, if a Go member may have stripped them. */
	void requestCapabilitiesIfUnknown(String member);

	/** Sends the alive message of this member to a peer that may not know its run. */
	void sendLocalAliveTo(String member);

	/** Returns the counter of the messages that wait to be sent, for the meters. */
	BacklogCounter backlog();

	/** Counts a message of a state channel that was dropped as invalid. */
	void recordInvalidChannelMessage();

}
