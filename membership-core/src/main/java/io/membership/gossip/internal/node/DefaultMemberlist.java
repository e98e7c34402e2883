package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.Subscription;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Delegates;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.MemberlistListener;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.Futures;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.TransportFactory;

/**
 * Implements {@link Memberlist} by passing calls from application threads to the event
 * loop.
 */
public final class DefaultMemberlist implements InternalMemberlist {

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private final GossipCore core;

	private volatile SortedMembers sortedMembersCache = new SortedMembers(List.of(), List.of());

	private final MemberlistCalls calls;

	DefaultMemberlist(GossipCore core, MemberlistCalls calls) {
		this.core = core;
		this.calls = calls;
	}

	public static InternalMemberlist create(MemberlistConfig config, Delegates delegates, TransportFactory transports) {
		config.check();
		return of(new GossipCore(config, delegates, null, transports, InetAddress::getAllByName));
	}

	/**
	 * Creates, without starting it, a member that hosts an upper layer.
	 * @param layer the upper layer; its delegates are called on the event loop
	 * @param transports creates the transport
	 * @throws ConfigException if a setting is invalid or contradicts another one
	 */
	public static InternalMemberlist create(MemberlistConfig config, ProtocolLayer layer, TransportFactory transports) {
		config.check();
		return of(new GossipCore(config, layer.delegates(), layer, transports, InetAddress::getAllByName));
	}

	private static InternalMemberlist of(GossipCore core) {
		return new DefaultMemberlist(core, core.calls());
	}

	@Override
	public void start() throws IOException {
		this.core.start();
	}

	@Override
	public void setIdentity(String name, NetworkConfig network) {
		this.core.setIdentity(name, network);
	}

	@Override
	public void whenFailed(Consumer<Throwable> action) {
		this.core.whenFailed(action);
	}

	@Override
	public boolean isRunning() {
		return this.core.isRunning();
	}

	@Override
	public CompletableFuture<JoinResult> join(Collection<String> addresses) {
		return this.calls.join(addresses);
	}

	@Override
	public List<Member> gossipMembers() {
		return this.core.memberView().present();
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // The view replaces its list on every change.
	public List<ClusterMember> allMembers() {
		List<Member> all = this.core.memberView().all();
		SortedMembers current = this.sortedMembersCache;
		if (current.source() != all) {
			current = new SortedMembers(all,
					all.stream()
						.map(Member::toClusterMember)
						.sorted(Comparator.comparing(ClusterMember::name))
						.toList());
			this.sortedMembersCache = current;
		}
		return current.members();
	}

	@Override
	public boolean isActive() {
		return isRunning() && localMember().status().isPresent() && !metrics().isUnreachable();
	}

	@Override
	public InternalMemberlist memberlist() {
		return this;
	}

	@Override
	public Subscription subscribeToMembers(BiConsumer<MemberChange, ClusterMember> listener) {
		return subscribe(new MemberlistListener() {

			@Override
			public void memberEvent(MemberlistEvent event) {
				listener.accept(event.type(), event.member().toClusterMember());
			}

		});
	}

	@Override
	public int count(MemberStatus status) {
		return this.core.memberView().count(status);
	}

	@Override
	public Optional<Member> member(String name) {
		return Optional.ofNullable(this.core.memberView().get(name));
	}

	@Override
	public Member localMember() {
		return this.core.localMember();
	}

	@Override
	public CompletableFuture<Void> updateMetadata(byte[] metadata) {
		return Futures.callCatching(() -> this.calls.updateMetadata(metadata));
	}

	@Override
	public CompletableFuture<Void> updateMetadata() {
		return this.calls.updateMetadata(this.core::fetchLocalMetadata);
	}

	@Override
	public CompletableFuture<Void> leave(Duration timeout) {
		return this.calls.leave(timeout);
	}

	@Override
	public CompletableFuture<Void> shutdown() {
		return this.core.shutdown();
	}

	@Override
	public void close() {
		Futures.await(shutdown(), CLOSE_TIMEOUT);
	}

	@Override
	public CompletableFuture<Duration> ping(Member member) {
		return this.calls.ping(member.name(), member.address());
	}

	@Override
	public CompletableFuture<Diagnosis> diagnose() {
		return this.calls.diagnose();
	}

	@Override
	public int healthScore() {
		return this.core.metrics().healthScore();
	}

	@Override
	public CompletableFuture<Void> sendBestEffort(Member to, byte[] message) {
		return Futures.callCatching(() -> this.calls.sendBestEffort(to.address(), to.name(), message));
	}

	@Override
	public CompletableFuture<Void> sendBestEffort(InetSocketAddress to, byte[] message) {
		return Futures.callCatching(() -> this.calls.sendBestEffort(to, "", message));
	}

	@Override
	public CompletableFuture<Void> sendReliable(Member to, byte[] message) {
		return sendReliable(to.address(), message);
	}

	@Override
	public CompletableFuture<Void> sendReliable(InetSocketAddress to, byte[] message) {
		return Futures.callCatching(() -> this.calls.sendReliable(to, message));
	}

	@Override
	public void broadcast(Broadcast broadcast) {
		this.calls.broadcast(broadcast);
	}

	@Override
	public int maxBroadcastBytes() {
		return this.calls.maxBroadcastBytes();
	}

	@Override
	public boolean isJoining() {
		return isRunning() && this.core.parts().reconnector.isFirstAttemptRunning();
	}

	@Override
	public ProtocolExtension getOrCreateExtension(Supplier<? extends ProtocolExtension> factory) {
		return this.core.getOrCreateExtension(factory);
	}

	@Override
	public CompletableFuture<Boolean> forget(String name) {
		return this.calls.forget(name);
	}

	@Override
	public void setAckPayload(byte[] payload) {
		this.calls.setAckPayload(payload);
	}

	@Override
	public Subscription subscribe(MemberlistListener listener) {
		return this.core.subscribe(listener, false);
	}

	@Override
	public Subscription subscribePaused(MemberlistListener listener) {
		return this.core.subscribe(listener, true);
	}

	@Override
	public MemberlistMetrics metrics() {
		return this.core.metrics();
	}

	@Override
	public Keyring keyring() {
		return this.core.config().encryption().keyring();
	}

	@Override
	public boolean isEncrypted() {
		return this.core.config().isEncrypted();
	}

	@Override
	public MemberlistConfig config() {
		return this.core.config();
	}

	@Override
	public NodeRuntime runtime() {
		return this.core.parts().context.runtime();
	}

	@Override
	public long runId() {
		return this.core.parts().context.runId();
	}

	@Override
	public MemoryBudget memory() {
		return this.core.parts().context.memory();
	}

	/** Returns the underlying core, for tests. */
	public GossipCore core() {
		return this.core;
	}

	@Override
	public String toString() {
		return "Memberlist[" + this.core.config().name() + "]";
	}

	private record SortedMembers(List<Member> source, List<ClusterMember> members) {
	}

}
