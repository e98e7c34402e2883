package io.membership.cluster.internal.base;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.config.DefaultCoalescing;
import io.membership.cluster.internal.config.ImmutableCoalescing;
import io.membership.internal.runtime.ManualRuntime;
import io.membership.internal.spi.MemberDetails;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** When events pass that may be held back, in virtual time. */
class EventCoalescingTests {

	private final ManualRuntime runtime = new ManualRuntime();

	private final List<String> passed = new ArrayList<>();

	private EventCoalescing stage = stage(DefaultCoalescing.off()
		.withMemberPeriod(Duration.ofSeconds(3))
		.withMemberQuiescentPeriod(Duration.ofSeconds(1))
		.withUserPeriod(Duration.ofSeconds(3))
		.withUserQuiescentPeriod(Duration.ofSeconds(1)));

	@Test
	void withoutAPeriodEveryEventIsDeliveredImmediately() {
		this.stage = stage(DefaultCoalescing.off());
		member(MemberChange.JOINED, "a", 1);
		user("deploy", 1, true);
		assertThat(this.passed).containsExactly("JOINED a", "deploy@1");
	}

	@Test
	void eachKindOfEventHasASeparatePeriod() {
		this.stage = stage(ImmutableCoalescing.builder()
			.memberPeriod(Duration.ZERO)
			.memberQuiescentPeriod(Duration.ZERO)
			.userPeriod(Duration.ofSeconds(3))
			.userQuiescentPeriod(Duration.ofSeconds(1))
			.build());
		member(MemberChange.JOINED, "a", 1);
		user("deploy", 1, true);
		assertThat(this.passed).containsExactly("JOINED a");
		run(1);
		assertThat(this.passed).containsExactly("JOINED a", "deploy@1");
	}

	@Test
	void memberEventsAreDeliveredTogetherAfterAQuietSecond() {
		member(MemberChange.JOINED, "a", 1);
		this.runtime.run(Duration.ofMillis(900));
		member(MemberChange.JOINED, "b", 1);
		this.runtime.run(Duration.ofMillis(999));
		assertThat(this.passed).isEmpty();
		this.runtime.run(Duration.ofMillis(1));
		assertThat(this.passed).containsExactly("JOINED a,b");
	}

	@Test
	void noEventWaitsLongerThanThePeriod() {
		for (int i = 0; i < 6; i++) {
			member(MemberChange.JOINED, "m" + i, 1);
			this.runtime.run(Duration.ofMillis(500));
		}
		assertThat(this.passed).containsExactly("JOINED m0,m1,m2,m3,m4,m5");
	}

	@Test
	void aFlapWithNoNetChangeIsNotReportedAndAnUpdateIsNotRepeated() {
		member(MemberChange.JOINED, "a", 1);
		run(2);
		member(MemberChange.FAILED, "a", 1);
		member(MemberChange.JOINED, "a", 2);
		run(2);
		member(MemberChange.UPDATED, "a", 3);
		run(2);
		member(MemberChange.JOINED, "b", 3);
		run(10);
		assertThat(this.passed).containsExactly("JOINED a", "UPDATED a", "JOINED b");
	}

	@Test
	void aSuspicionDoesNotOvertakeTheJoinOfItsMember() {
		member(MemberChange.JOINED, "a", 1);
		member(MemberChange.SUSPECTED, "a", 1);
		run(10);
		assertThat(this.passed).containsExactly("JOINED a", "SUSPECTED a");
	}

	@Test
	void aSuspectThatFailsAndReturnsInOneWindowIsReportedAsAliveAgain() {
		member(MemberChange.JOINED, "a", 1);
		run(2);
		member(MemberChange.SUSPECTED, "a", 1);
		member(MemberChange.FAILED, "a", 1);
		member(MemberChange.JOINED, "a", 2);
		run(10);
		assertThat(this.passed).containsExactly("JOINED a", "SUSPECTED a", "UPDATED a");
	}

	@Test
	void aLeaveAndAReapInOneWindowAreBothReported() {
		member(MemberChange.JOINED, "a", 1);
		run(2);
		member(MemberChange.LEFT, "a", 2);
		member(MemberChange.REAPED, "a", 2);
		run(2);
		assertThat(this.passed).containsExactly("JOINED a", "LEFT a", "REAPED a");
	}

	@Test
	void onlyTheLatestCoalescableUserEventOfEachNameIsDelivered() {
		user("deploy", 1, true);
		user("deploy", 3, true);
		user("deploy", 2, true);
		user("restart", 2, true);
		run(1);
		assertThat(this.passed).containsExactly("restart@2", "deploy@3");
	}

	@Test
	void userEventsThatAreNotCoalescableAreDeliveredImmediately() {
		user("deploy", 1, true);
		user("deploy", 2, false);
		assertThat(this.passed).containsExactly("deploy@2");
		run(1);
		assertThat(this.passed).containsExactly("deploy@2", "deploy@1");
	}

	@Test
	void tooManyHeldUserEventsAreDeliveredImmediatelyAndTheNextWindowIsFlushedOnTime() {
		for (int i = 0; i < UserEventCoalescer.MAX_PENDING_EVENTS; i++) {
			user("event" + i, i, true);
		}
		assertThat(this.passed).hasSize(UserEventCoalescer.MAX_PENDING_EVENTS);
		this.passed.clear();
		this.runtime.run(Duration.ofMillis(500));
		user("deploy", 1, true);
		this.runtime.run(Duration.ofMillis(999));
		assertThat(this.passed).isEmpty();
		this.runtime.run(Duration.ofMillis(1));
		assertThat(this.passed).containsExactly("deploy@1");
	}

	@Test
	void aSuspicionIsNotHeldBack() {
		member(MemberChange.JOINED, "a", 1);
		member(MemberChange.SUSPECTED, "b", 1);
		assertThat(this.passed).containsExactly("SUSPECTED b");
	}

	@Test
	void closingDeliversHeldEventsAndStopsCoalescing() {
		member(MemberChange.JOINED, "a", 1);
		user("deploy", 1, true);
		this.stage.close();
		assertThat(this.passed).containsExactly("JOINED a", "deploy@1");
		member(MemberChange.FAILED, "a", 1);
		user("deploy", 2, true);
		run(10);
		assertThat(this.passed).containsExactly("JOINED a", "deploy@1", "FAILED a", "deploy@2");
	}

	private EventCoalescing stage(Coalescing settings) {
		return new EventCoalescing(this.runtime, settings, (event) -> {
			if (event instanceof SerfEvent.MembersChanged change) {
				this.passed.add(change.type() + " "
						+ String.join(",", change.members().stream().map(ClusterMember::name).toList()));
			}
			else if (event instanceof SerfEvent.User user) {
				this.passed.add(user.name() + "@" + user.time());
			}
		});
	}

	private void member(MemberChange type, String name, long time) {
		MemberStatus state = switch (type) {
			case SUSPECTED -> MemberStatus.SUSPECT;
			case JOINED, UPDATED, RECOVERED -> MemberStatus.ALIVE;
			case FAILED -> MemberStatus.FAILED;
			case LEFT, REAPED -> MemberStatus.LEFT;
		};
		this.stage.put(new SerfEvent.MembersChanged(type,
				List.of(new MemberDetails(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946), Map.of(),
						state, false, Instant.EPOCH, time, new ProtocolVersions(1, 5, 2, 2, 5, 4), null, false, 0,
						false))));
	}

	private void user(String name, long time, boolean coalesce) {
		this.stage.put(new SerfEvent.User(time, name, new byte[0], coalesce));
	}

	private void run(int seconds) {
		this.runtime.run(Duration.ofSeconds(seconds));
	}

}
