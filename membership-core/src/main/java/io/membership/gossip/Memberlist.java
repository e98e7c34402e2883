package io.membership.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.Subscription;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.netty.NettyTransportFactory;

/**
 * A member of a gossip cluster, wire-compatible with HashiCorp memberlist.
 * <p>
 * {@link #start()} binds the sockets and starts the protocol; the
 * {@linkplain MemberlistConfig#seeds() seeds}, and those that a {@link SeedProvider}
 * finds, are then joined in the background and retried for as long as the member runs.
 * Every method may be called from any thread. Methods that return a future never block,
 * and complete it off the event loop. All failures are reported through the future: an
 * invalid argument as an {@link IllegalArgumentException}, and a member that is not
 * running as an {@link IllegalStateException}. A member that has left can still send
 * messages, but can neither join nor change its metadata.
 * <p>
 * A member that was shut down can be started again. It keeps its listeners, metadata and
 * member table, so listeners receive only what has changed.
 *
 * @since 0.1.0
 */
public interface Memberlist extends Membership {

	/**
	 * Creates a member that is not started yet.
	 * @param config the settings
	 * @param delegates the application's callbacks
	 * @return the member
	 * @throws ConfigException if a setting is invalid or contradicts another one
	 */
	static Memberlist create(MemberlistConfig config, Delegates delegates) {
		return DefaultMemberlist.create(config, delegates, NettyTransportFactory.shared());
	}

	/**
	 * Binds the sockets, starts the protocol, and begins to join the configured seeds in
	 * the background. Unreachable seeds do not cause startup to fail.
	 * @throws IOException if the address or port cannot be bound
	 * @throws IllegalStateException if it is running, or its shutdown has not completed
	 */
	@Override
	void start() throws IOException;

	/**
	 * Returns whether the member has been started and not shut down.
	 * @return {@code true} while it runs
	 */
	boolean isRunning();

	@Override
	long runId();

	/**
	 * Joins the cluster through known addresses, and exchanges the full state with each
	 * of them. Host names are resolved, and every resolved address is tried.
	 * <p>
	 * The result waits until the {@link AliveDelegate} has decided on the received
	 * members and {@link UserDelegate#mergeRemoteState} has returned, unless a delegate
	 * is the caller. If they need more than a minute, it completes with a warning in the
	 * log. An address whose state was not merged counts as a failure. As in memberlist, a
	 * failed join is not repeated; only the configured seeds are.
	 * @param addresses {@code host}, {@code host:port}, {@code [v6]:port} or
	 * {@code name/host:port}; without a port, {@link NetworkConfig#seedPort()} is used
	 * @return the number of addresses reached, and the reason for each failure; an
	 * unreachable address never fails the future. Fails with an
	 * {@link IllegalStateException} once this member has begun to leave
	 */
	CompletableFuture<JoinResult> join(Collection<String> addresses);

	/**
	 * Returns the members that the gossip layer considers alive or suspect, including the
	 * local one, with their metadata. The list is rebuilt at most once per change.
	 * @return an immutable list in no particular order
	 */
	List<Member> gossipMembers();

	/**
	 * Counts the known members by status. Takes constant time.
	 * @param status the status
	 * @return the number of members
	 */
	int count(MemberStatus status);

	/**
	 * Looks up a member with its metadata. It may be a failed or left one that is still
	 * remembered.
	 * @param name its name
	 * @return the member, or empty if it is unknown
	 */
	Optional<Member> gossipMember(String name);

	/**
	 * Returns the local member.
	 * @return the local member
	 * @throws IllegalStateException if it was not started
	 */
	Member localMember();

	/**
	 * Changes the metadata of this member and announces it. An application with a
	 * {@link MetadataDelegate} calls {@link #updateMetadata()} instead.
	 * @param metadata up to 512 bytes
	 * @return completes when the change is queued for gossip; fails with a
	 * {@link ConfigException} if it is too long, and with an
	 * {@link IllegalStateException} once this member has begun to leave
	 */
	CompletableFuture<Void> updateMetadata(byte[] metadata);

	/**
	 * Asks the {@link MetadataDelegate} for the metadata of this member and announces its
	 * answer. Without a delegate, announces the configured metadata.
	 * @return completes when the change is queued for gossip; fails with a
	 * {@link ConfigException} if the answer is too long, and with the exception that the
	 * delegate has thrown
	 */
	CompletableFuture<Void> updateMetadata();

	/**
	 * Announces that this member is leaving, so that peers mark it as left rather than
	 * failed. The member keeps answering until {@link #shutdown()}. Idempotent.
	 * @param timeout how long to wait for the others
	 * @return completes when the announcement has been gossiped, or immediately if no
	 * other member is present; fails with {@link java.util.concurrent.TimeoutException}
	 * after the timeout
	 */
	CompletableFuture<Void> leave(Duration timeout);

	/**
	 * Registers an action to run whenever this member shuts itself down because of an
	 * unexpected exception, a lack of memory, or an error that has closed one of its
	 * sockets.
	 * @param action receives the cause, off the event loop
	 */
	void whenFailed(Consumer<Throwable> action);

	/**
	 * Pings a member once, with a packet.
	 * @param member the member
	 * @return the round-trip time; fails with {@link PingTimeoutException} if there is no
	 * answer within the probe timeout
	 */
	CompletableFuture<Duration> ping(Member member);

	/**
	 * Diagnoses connectivity: resolves the seeds, pings each of them over UDP and TCP,
	 * and reports rejected traffic and local health. It also works with Serf's protocol.
	 * @return the result, within about five seconds
	 */
	CompletableFuture<Diagnosis> diagnose();

	/**
	 * Returns Lifeguard's local health score. 0 is healthy; a higher score means that
	 * this member is likely to be slow or badly connected itself.
	 * @return the score, at least 0 and less than the configured maximum
	 */
	int healthScore();

	/**
	 * Sends a message to a member in a packet. It may be lost, duplicated or reordered.
	 * @param to the member
	 * @param message the bytes, at most about 64 KiB; a packet that exceeds the MTU of
	 * the network is likely to be lost
	 * @return completes when the packet has been handed to the network; fails with an
	 * {@link IllegalArgumentException} if the message does not fit into a packet
	 */
	CompletableFuture<Void> sendBestEffort(Member to, byte[] message);

	/**
	 * Sends a message to an address in a packet.
	 * @param to the address of a node
	 * @param message the bytes
	 * @return completes when the packet has been handed to the network
	 * @see #sendBestEffort(Member, byte[])
	 */
	CompletableFuture<Void> sendBestEffort(InetSocketAddress to, byte[] message);

	/**
	 * Sends a message to a member by TCP. Success does not prove delivery: a peer that
	 * rejects the message, for example for lack of memory, also closes the connection.
	 * @param to the member
	 * @param message the bytes, at most 20 MiB and a fifth of the receiver's
	 * {@link LimitsConfig#memory()}
	 * @return completes when the peer has closed the connection, which it does after
	 * reading; fails with an {@link IOException}, or with an
	 * {@link IllegalArgumentException} if the message is too large
	 */
	CompletableFuture<Void> sendReliable(Member to, byte[] message);

	/**
	 * Sends a message to an address by TCP.
	 * @param to the address of a node
	 * @param message the bytes, at most 20 MiB and a fifth of the receiver's
	 * {@link LimitsConfig#memory()}
	 * @return completes when the peer has closed the connection, which it does after
	 * reading; fails with an {@link IOException}, or with an
	 * {@link IllegalArgumentException} if the message is too large
	 */
	CompletableFuture<Void> sendReliable(InetSocketAddress to, byte[] message);

	/**
	 * Queues a broadcast for gossip, replacing the queued broadcasts that it invalidates.
	 * As in memberlist, only this member transmits the message, to a few peers; to reach
	 * a larger cluster, each receiver must relay it by calling this method.
	 * @param broadcast the message; its methods are invoked off the event loop
	 * @throws IllegalArgumentException if it is longer than {@link #maxBroadcastBytes()}
	 * @throws IllegalStateException if this member is not running
	 */
	void broadcast(Broadcast broadcast);

	/**
	 * Returns the size of the largest message that fits into a broadcast with the current
	 * settings.
	 * @return the number of bytes
	 */
	int maxBroadcastBytes();

	/**
	 * Sets the payload of the acks with which this member answers direct pings.
	 * @param payload the bytes, a few hundred at most; empty for none
	 */
	void setAckPayload(byte[] payload);

	/**
	 * Adds a listener for all later events. Each listener has a bounded mailbox, so a
	 * slow one does not delay the others.
	 * @param listener is called off the event loop
	 * @return ends the subscription
	 */
	Subscription subscribe(MemberlistListener listener);

	/**
	 * Returns the keyring. Changes take effect immediately; adding the first key enables
	 * encryption.
	 * @return the keyring
	 */
	Keyring keyring();

	/**
	 * Returns whether everything that this member sends is encrypted: by a key or by TLS.
	 * @return whether it is encrypted
	 */
	boolean isEncrypted();

	/**
	 * Returns the settings.
	 * @return the configuration
	 */
	MemberlistConfig config();

}
