package io.membership.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.Subscription;
import io.membership.gossip.internal.AddressStatus;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MailboxFixture;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.wire.MessageType;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** A member with a chosen state, for tests of what is shown of it. */
public final class MemberlistFixture {

	public static final Instant SINCE = Instant.parse("2026-01-02T03:04:05Z");

	private MemberlistFixture() {
	}

	public static Member member(String name, MemberStatus status) {
		return member(name, status, new byte[0]);
	}

	public static Member member(String name, MemberStatus status, byte[] metadata) {
		return new DefaultMember(name, address("10.0.0.1", 7946), status, metadata, 7,
				new ProtocolVersions(1, 5, 2, 0, 0, 0), SINCE);
	}

	public static Member memberAt(String name, String address, int port) {
		return new DefaultMember(name, address(address, port), MemberStatus.ALIVE, new byte[0], 7,
				new ProtocolVersions(1, 5, 2, 0, 0, 0), SINCE);
	}

	/** A running member; the first one is itself. */
	public static InternalMemberlist memberlist(MemberlistConfig config, Member... members) {
		InternalMemberlist memberlist = mock(InternalMemberlist.class);
		List<Member> all = List.of(members);
		MemberlistMetrics metrics = new MemberlistMetrics(System.nanoTime(), new MailboxMetrics());
		// No event loop renews the heartbeat, so it must not expire during a slow test
		metrics.recordHeartbeat(System.nanoTime() + Duration.ofDays(1).toNanos());
		given(memberlist.isRunning()).willReturn(true);
		NodeRuntime runtime = mock(NodeRuntime.class);
		given(runtime.wallClock()).willReturn(Instant.EPOCH);
		given(memberlist.runtime()).willReturn(runtime);
		given(memberlist.runningListeners()).willReturn(new RunningListeners());
		given(memberlist.config()).willReturn(config);
		given(memberlist.onArrival(any())).willAnswer((call) -> CompletableFuture.completedFuture(true));
		given(memberlist.arrivalState()).willReturn(ArrivalState.FOUND);
		given(memberlist.name()).willReturn(config.name());
		given(memberlist.keyring()).willReturn(config.encryption().keyring());
		given(memberlist.isEncrypted()).willReturn(config.isEncrypted());
		given(memberlist.metrics()).willReturn(metrics);
		given(memberlist.memberlist()).willReturn(memberlist);
		given(memberlist.allMembers()).willReturn(
				all.stream().map(Member::toClusterMember).sorted(Comparator.comparing(ClusterMember::name)).toList());
		given(memberlist.gossipMembers())
			.willReturn(all.stream().filter((member) -> member.status().isPresent()).toList());
		given(memberlist.localMember()).willReturn(members[0]);
		Map<String, Member> byName = all.stream().collect(Collectors.toMap(Member::name, Function.identity()));
		given(memberlist.gossipMember(anyString()))
			.willAnswer((call) -> Optional.ofNullable(byName.get(call.<String>getArgument(0))));
		given(memberlist.member(anyString())).willAnswer(
				(call) -> Optional.ofNullable(byName.get(call.<String>getArgument(0))).map(Member::toClusterMember));
		for (MemberStatus status : MemberStatus.values()) {
			given(memberlist.count(status))
				.willReturn((int) all.stream().filter((member) -> member.status() == status).count());
		}
		given(memberlist.leave(any())).willReturn(CompletableFuture.completedFuture(null));
		given(memberlist.shutdown()).willReturn(CompletableFuture.completedFuture(null));
		given(memberlist.subscribePaused(any(), any())).willReturn(mock(Subscription.class));
		given(memberlist.subscribeToOutagesPaused(any())).willReturn(mock(Subscription.class));
		given(memberlist.forget(anyString())).willReturn(CompletableFuture.completedFuture(true));
		return memberlist;
	}

	public static InternalMemberlist memberlist(Member... members) {
		return memberlist(MemberlistConfig.lan("self"), members);
	}

	public static void loseAddress(InternalMemberlist memberlist) {
		AddressStatus addressStatus = new AddressStatus();
		addressStatus.setLost(true);
		memberlist.metrics().setAddressStatus(addressStatus);
	}

	public static void heartbeat(InternalMemberlist memberlist, long nanoTime) {
		memberlist.metrics().recordHeartbeat(nanoTime);
	}

	public static void stalled(InternalMemberlist memberlist, long nanos) {
		memberlist.metrics().recordStall(nanos);
		memberlist.metrics().setStalled(true);
	}

	public static void healthScore(InternalMemberlist memberlist, int score) {
		memberlist.metrics().setHealthScore(score);
		given(memberlist.healthScore()).willReturn(score);
	}

	public static void queues(InternalMemberlist memberlist, int depth, long bytes) {
		int[] depths = new int[QueueKind.values().length];
		depths[QueueKind.MEMBERSHIP.ordinal()] = depth;
		memberlist.metrics().setBroadcastQueueSize(depths, bytes);
	}

	/** Sets the depth of each gossip queue, without the backlogs of events and topics. */
	public static void queues(InternalMemberlist memberlist, Map<QueueKind, Integer> depths, long bytes) {
		memberlist.metrics()
			.setBroadcastQueueSize(
					Arrays.stream(QueueKind.values()).mapToInt((queue) -> depths.getOrDefault(queue, 0)).toArray(),
					bytes);
	}

	/** Counts everything that can be counted once. */
	public static void countEverything(InternalMemberlist memberlist) {
		MemberlistMetrics metrics = memberlist.metrics();
		Arrays.stream(Counter.values()).forEach(metrics::increment);
		Arrays.stream(ProbeOutcome.values()).forEach(metrics::increment);
		Arrays.stream(SuspicionOutcome.values()).forEach(metrics::increment);
		MemberlistMetrics.dropReasons().forEach(metrics::increment);
		Arrays.stream(MessageType.values()).forEach(metrics::countReceivedMessage);
		MailboxFixture.countEverything(metrics.listenerMetrics());
		for (Direction direction : Direction.values()) {
			metrics.addBytes(direction, 2);
		}
	}

	private static InetSocketAddress address(String literal, int port) {
		try {
			return new InetSocketAddress(InetAddress.getByName(literal), port);
		}
		catch (UnknownHostException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

}
