package io.membership.spring.internal.actuate;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterFixture;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistFixture;
import io.membership.gossip.internal.AddressStatus;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class ClusterHealthIndicatorTests {

	private final Member self = MemberlistFixture.member("self", MemberStatus.ALIVE);

	private final Member other = MemberlistFixture.member("other", MemberStatus.ALIVE);

	private final AtomicLong now = new AtomicLong(System.nanoTime());

	@Test
	void aMemberThatHasLostItsNameIsDown() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		InternalCluster cluster = mock(InternalCluster.class);
		given(cluster.memberlist()).willReturn(memberlist);
		given(cluster.metrics()).willReturn(ClusterFixture.cluster().metrics());
		given(cluster.state()).willReturn(LifecycleState.ALIVE);
		ClusterHealthIndicator indicator = new ClusterHealthIndicator(new LocalNode(cluster), this.now::get);
		assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
		assertThat(indicator.health().getDetails()).containsEntry("memberState", "alive");
		given(cluster.state()).willReturn(LifecycleState.NAME_LOST);
		assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
		assertThat(indicator.health().getDetails()).containsEntry("memberState", "name_lost")
			.containsEntry("nameConflicts", 0L)
			.containsEntry("snapshotErrors", 0L);
		ClusterMetrics fullDisk = mock(ClusterMetrics.class);
		given(fullDisk.count(ClusterMetrics.Counter.SNAPSHOT_ERRORS)).willReturn(3L);
		given(cluster.metrics()).willReturn(fullDisk);
		assertThat(indicator.health().getDetails()).containsEntry("snapshotErrors", 3L);
	}

	@Test
	void aMemberThatItsPeersCannotReachIsDown() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		AddressStatus addressStatus = new AddressStatus();
		addressStatus.setUnreachable(true);
		memberlist.metrics().setAddressStatus(addressStatus);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.DOWN);
		assertThat(health(memberlist).getDetails()).containsEntry("unreachable", true);
	}

	@Test
	void aMemberWhoseAddressIsGoneIsDown() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		MemberlistFixture.loseAddress(memberlist);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.DOWN);
		assertThat(health(memberlist).getDetails()).containsEntry("addressLost", true);
	}

	@Test
	void aMemberWithLivePeersIsOk() {
		InternalMemberlist memberlist = memberlist(
				MemberlistConfig.lan("self").withSeeds((seeds) -> seeds.withAddresses(List.of("seed"))), this.self,
				this.other);
		MemberlistFixture.queues(memberlist, 4, 100);
		this.now.addAndGet(Duration.ofMillis(1500).toNanos());
		Health health = health(memberlist);
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).containsEntry("clusterState", ClusterCondition.OK)
			.containsEntry("healthScore", 0)
			.containsEntry("alive", 2)
			.containsEntry("suspect", 0)
			.containsEntry("failed", 0)
			.containsEntry("lastStallMs", 0L)
			.containsEntry("heartbeatAgeMs", 1500L)
			.containsEntry("broadcastQueueDepth", 4)
			.containsEntry("encrypted", false)
			.containsKey("pushPullAgeMs");
	}

	@Test
	void encryptionIsShownWithoutAnyKey() {
		InternalMemberlist memberlist = memberlist(
				MemberlistConfig.lan("self")
					.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[16])))),
				this.self);
		assertThat(health(memberlist).getDetails()).containsEntry("encrypted", true)
			.allSatisfy((key, value) -> assertThat(value).isInstanceOfAny(Boolean.class, Number.class, Enum.class));
	}

	@Test
	void suspectsFailuresAndPoorLocalHealthDegradeTheClusterButLeaveItUp() {
		InternalMemberlist suspect = memberlist(MemberlistConfig.lan("self"), this.self,
				MemberlistFixture.member("slow", MemberStatus.SUSPECT));
		InternalMemberlist failed = memberlist(MemberlistConfig.lan("self"), this.self, this.other,
				MemberlistFixture.member("gone", MemberStatus.FAILED));
		InternalMemberlist doubtful = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		MemberlistFixture.healthScore(doubtful, 1);
		assertThat(List.of(suspect, failed, doubtful)).allSatisfy((memberlist) -> {
			assertThat(state(memberlist)).isEqualTo(ClusterCondition.DEGRADED);
			assertThat(health(memberlist).getStatus()).isEqualTo(Status.UP);
		});
	}

	@Test
	void aMemberThatHasLeftIsOutOfServiceWhileTheApplicationContinues() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"),
				MemberlistFixture.member("self", MemberStatus.LEFT), this.other);
		assertThat(state(memberlist)).isEqualTo(ClusterCondition.LEFT);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
	}

	@Test
	void aStalledMemberIsUp() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		MemberlistFixture.stalled(memberlist, Duration.ofMillis(700).toNanos());
		Health health = health(memberlist);
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).containsEntry("clusterState", ClusterCondition.STALLED)
			.containsEntry("lastStallMs", 700L);
	}

	@Test
	void aMemberWhoseEventLoopIsDeadIsDown() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self, this.other);
		this.now.addAndGet(Duration.ofSeconds(10).toNanos());
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.UP);
		this.now.addAndGet(1);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.DOWN);
		assertThat(state(memberlist)).isEqualTo(ClusterCondition.STALLED);
	}

	@Test
	void aSlowerProfileToleratesALongerStall() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.wan("self"), this.self, this.other);
		this.now.addAndGet(Duration.ofSeconds(50).toNanos());
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.UP);
		this.now.addAndGet(1);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.DOWN);
	}

	@Test
	void aMemberThatIsNotRunningIsDown() {
		InternalMemberlist memberlist = memberlist(MemberlistConfig.lan("self"), this.self);
		given(memberlist.isRunning()).willReturn(false);
		assertThat(health(memberlist).getStatus()).isEqualTo(Status.DOWN);
		assertThat(state(memberlist)).isEqualTo(ClusterCondition.STOPPED);
	}

	private InternalMemberlist memberlist(MemberlistConfig config, Member... members) {
		InternalMemberlist memberlist = MemberlistFixture.memberlist(config, members);
		MemberlistFixture.heartbeat(memberlist, this.now.get());
		return memberlist;
	}

	private Object state(InternalMemberlist memberlist) {
		return health(memberlist).getDetails().get("clusterState");
	}

	private Health health(InternalMemberlist memberlist) {
		return new ClusterHealthIndicator(new LocalNode(memberlist), this.now::get).health();
	}

}
