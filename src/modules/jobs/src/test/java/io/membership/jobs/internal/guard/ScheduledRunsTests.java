package io.membership.jobs.internal.guard;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.membership.jobs.QuorumState;
import io.membership.jobs.QuorumStatus;
import io.membership.jobs.internal.guard.GuardedJob.Outcome;
import io.membership.testing.Verifies;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronTrigger;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Members with separate clocks that share the history of one method. */
@ExtendWith(OutputCaptureExtension.class)
class ScheduledRunsTests {

	private static final Runnable NOTHING = () -> {
	};

	private static final Task HOURLY = new FixedRateTask(NOTHING, Duration.ofHours(1), Duration.ZERO);

	private static final Task ON_THE_HOUR = new CronTask(NOTHING, "0 0 * * * *");

	private final Map<String, Instant> history = new ConcurrentHashMap<>();

	@Test
	@Verifies("jobs-missed-runs")
	void theFirstRunAfterStartupRunsLateAndOnce(CapturedOutput output) {
		Member member = new Member(HOURLY, false);
		assertThat(member.trigger("10:00:00")).isFalse();
		assertThat(member.catchUp("10:00:01")).isFalse();
		member.ownership.held = true;
		assertThat(member.catchUp("10:00:02")).isTrue();
		assertThat(member.catchUp("10:00:03")).isFalse();
		assertThat(member.trigger("11:00:00")).isTrue();
		assertThat(member.job.runCount(Outcome.LATE)).isOne();
		assertThat(member.job.runCount(Outcome.SKIPPED)).isZero();
		assertThat(member.ownership.openRuns).hasValue(0);
		assertThat(output).contains("waits until the owner of job 'billing' is known")
			.contains("Work.run of job 'billing' runs late");
	}

	@ParameterizedTest
	@CsvSource({ "FORMING, 1, 2, because only 1 of the 2 members required for a quorum are reachable",
			"PRESENT, 2, 3, because only 2 of the 3 members required for a quorum are reachable",
			"LOST, 1, 3, because only 1 of the 3 members required for a quorum are reachable",
			"LOST, 3, 2, because this member was paused or cut off from the cluster",
			"LOST, 1, 1, because this member was paused or cut off from the cluster",
			"FORMING, 0, 1, as is normal during startup or a failover",
			"FORMING, 2, 2, as is normal during startup or a failover",
			"PRESENT, 2, 2, as is normal during startup or a failover" })
	void aTriggerThatFindsNoOwnerLogsTheReason(QuorumState state, int answering, int required, String reason,
			CapturedOutput output) {
		Member member = new Member(HOURLY, false);
		member.ownership.quorumStatus = new QuorumStatus(state, answering, required);
		assertThat(member.trigger("10:00:00")).isFalse();
		assertThat(output).contains("waits until the owner of job 'billing' is known, " + reason);
	}

	@Test
	void aMemberThatKnowsNoOwnerLogsThatOnceWhileAnotherRunsTheJob(CapturedOutput output) {
		Member owner = new Member(ON_THE_HOUR, false);
		Member waiting = new Member(ON_THE_HOUR, false);
		owner.ownership.held = true;
		for (String time : List.of("10:00:00", "11:00:00", "12:00:00")) {
			assertThat(waiting.trigger(time)).isFalse();
			assertThat(owner.trigger(time)).isTrue();
		}
		assertThat(output).containsOnlyOnce("waits until the owner");
	}

	@Test
	@Verifies("jobs-cron")
	void aCronRunThatFallsIntoAFailoverRunsOnTheNextOwnerOnly() {
		Member second = new Member(ON_THE_HOUR, false);
		Member third = new Member(ON_THE_HOUR, false);
		assertThat(second.trigger("10:00:00")).isFalse();
		assertThat(third.trigger("10:00:07")).isFalse();
		second.ownership.held = true;
		assertThat(second.catchUp("10:00:05")).isTrue();
		third.ownership.held = true;
		assertThat(third.catchUp("10:00:20")).isFalse();
		assertThat(third.trigger("11:00:00")).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "false, 1, 0", "true, 0, 1" })
	void aReplacementThatStartsAfterAMissedCronTriggerHandlesItOnce(boolean skip, long late, long skipped) {
		Member survivor = new Member(ON_THE_HOUR, skip);
		assertThat(survivor.trigger("10:00:00")).isFalse();
		assertThat(survivor.catchUp("10:00:02")).isFalse();
		Member replacement = new Member(ON_THE_HOUR, skip, time("10:05:00"));
		replacement.ownership.held = true;
		assertThat(replacement.catchUp("10:05:02")).isEqualTo(!skip);
		assertThat(replacement.catchUp("10:05:03")).isFalse();
		assertThat(replacement.job.runCount(Outcome.LATE)).isEqualTo(late);
		assertThat(replacement.job.runCount(Outcome.SKIPPED)).isEqualTo(skipped);
		assertThat(replacement.trigger("11:00:00")).isTrue();
	}

	@Test
	void aTriggerThatFiresWhileTheNewOwnerIsStillSchedulingItsTasksRunsLateAndOnce() {
		Member starting = new Member(ON_THE_HOUR, false, time("09:59:58"));
		Member previous = new Member(ON_THE_HOUR, false);
		assertThat(previous.trigger("10:00:00")).isFalse();
		assertThat(previous.catchUp("10:00:02")).isFalse();
		starting.ownership.held = true;
		assertThat(starting.catchUp("10:00:03")).isTrue();
		assertThat(starting.trigger("10:00:04")).isFalse();
		assertThat(starting.trigger("11:00:00")).isTrue();
	}

	@Test
	void aSharedTriggerDoesNotRunOnAMemberThatWillFireItOrKnowsOfItsRun() {
		Member slow = new Member(ON_THE_HOUR, false, time("09:30:00"));
		slow.ownership.held = true;
		Member fast = new Member(ON_THE_HOUR, false);
		assertThat(fast.trigger("10:00:00")).isFalse();
		assertThat(fast.catchUp("10:00:02")).isFalse();
		assertThat(slow.catchUp("09:59:50")).isFalse();
		assertThat(slow.trigger("10:00:00")).isTrue();
		Member replacement = new Member(ON_THE_HOUR, false, time("10:05:00"));
		replacement.ownership.held = true;
		assertThat(replacement.catchUp("10:05:02")).isFalse();
		assertThat(replacement.job.runCount(Outcome.SKIPPED)).isZero();
	}

	@Test
	@Verifies("jobs-covered-triggers")
	void aNewOwnerWithASlowClockDoesNotRepeatARunEvenIfItRanThePreviousOne() {
		Member slow = new Member(ON_THE_HOUR, false);
		Member fast = new Member(ON_THE_HOUR, false);
		slow.ownership.held = true;
		fast.ownership.held = true;
		assertThat(slow.trigger("09:00:00")).isTrue();
		assertThat(fast.trigger("10:00:00")).isTrue();
		assertThat(slow.trigger("10:00:00")).isFalse();
		assertThat(slow.trigger("11:00:00")).isTrue();
		assertThat(slow.ownership.openRuns).hasValue(0);
	}

	@ParameterizedTest
	@CsvSource({ "10:29:00, false", "10:31:00, true" })
	@Verifies("jobs-fixed-interval")
	void aRunCoversAFixedRateForHalfTheInterval(String start, boolean runs) {
		Member old = new Member(HOURLY, false);
		old.ownership.held = true;
		assertThat(old.trigger("10:00:00")).isTrue();
		Member replacement = new Member(HOURLY, false);
		assertThat(replacement.trigger(start)).isFalse();
		replacement.ownership.held = true;
		assertThat(replacement.catchUp("10:45:00")).isEqualTo(runs);
	}

	@ParameterizedTest
	@CsvSource({ "10:30:00, false", "10:30:01, true" })
	@Verifies("jobs-fixed-interval")
	void aRunCoversAFixedDelayForHalfTheInterval(String start, boolean runs) {
		Member member = new Member(new FixedDelayTask(NOTHING, Duration.ofHours(1), Duration.ZERO), false);
		member.ownership.recordRun("billing/work.run", time("10:00:00"));
		member.ownership.held = true;
		assertThat(member.trigger(start)).isEqualTo(runs);
	}

	@ParameterizedTest
	@CsvSource({ "09:00:00, true", "10:00:00, false", "11:00:00, false" })
	@Verifies("jobs-cron")
	void aRunCoversTheSameAndEarlierCronTriggers(String lastRun, boolean runs) {
		Member member = new Member(ON_THE_HOUR, false);
		member.ownership.recordRun("billing/work.run", time(lastRun));
		member.ownership.held = true;
		assertThat(member.trigger("10:00:00")).isEqualTo(runs);
	}

	@Test
	void aSteadyOwnerRunsEveryTriggerEvenIfItsPredecessorsClockWasAhead() {
		Member ahead = new Member(HOURLY, false);
		ahead.ownership.held = true;
		assertThat(ahead.trigger("23:00:00")).isTrue();
		Member member = new Member(HOURLY, false);
		member.ownership.held = true;
		assertThat(member.trigger("10:00:00")).isFalse();
		assertThat(member.trigger("11:00:00")).isTrue();
		assertThat(member.trigger("11:00:01")).isTrue();
	}

	@Test
	@Verifies("jobs-missed-runs")
	void manyMissedTriggersRunOnceAndTheOthersCountAsSkipped(CapturedOutput output) {
		Member member = new Member(ON_THE_HOUR, false);
		for (int hour = 10; hour < 20; hour++) {
			member.trigger(hour + ":00:00");
		}
		member.ownership.held = true;
		assertThat(member.catchUp("19:59:59")).isTrue();
		assertThat(member.catchUp("19:59:59")).isFalse();
		assertThat(member.trigger("20:00:00")).isTrue();
		assertThat(member.job.runCount(Outcome.SKIPPED)).isEqualTo(9);
		assertThat(output).contains("Skipped 9 scheduled run(s) of Work.run");
	}

	@Test
	void aMissedRunIsSkippedAndCountedIfTheAnnotationRequestsIt() {
		Member member = new Member(ON_THE_HOUR, true);
		member.trigger("10:00:00");
		member.ownership.held = true;
		assertThat(member.catchUp("10:00:05")).isFalse();
		assertThat(member.job.runCount(Outcome.SKIPPED)).isOne();
		assertThat(member.trigger("11:00:00")).isTrue();
	}

	@Test
	void aRunThatWillBeSkippedIsNotLoggedAsWaiting(CapturedOutput output) {
		Member member = new Member(ON_THE_HOUR, true);
		member.trigger("10:00:00");
		member.ownership.held = true;
		member.catchUp("10:00:05");
		assertThat(output).contains("Skipped 1 scheduled run(s) of Work.run").doesNotContain("Work.run waits");
	}

	@Test
	void aTriggerThatFiresEarlyAfterAClockCorrectionStillRuns() {
		Member member = new Member(ON_THE_HOUR, false);
		member.trigger("10:00:00");
		member.ownership.held = true;
		assertThat(member.catchUp("10:00:02")).isTrue();
		assertThat(member.trigger("10:59:58")).isTrue();
		assertThat(member.ownership.lastRun("billing/work.run")).contains(time("11:00:00"));
	}

	@Test
	void theNominalTimeIsFoundWhereDaylightSavingTimeIsHalfAnHour() {
		ZoneId zone = ZoneId.of("Australia/Lord_Howe");
		for (String cron : List.of("0 0 * * * *", "0 0 2 * * *", "0 15 1,3 * * *", "0 0 0 * * *")) {
			for (String day : List.of("2030-04-06", "2030-10-05")) {
				for (int hour = 12; hour < 40; hour++) {
					Instant now = Instant.parse(day + "T00:00:00Z").plus(Duration.ofHours(hour));
					assertThat(Occurrence.of(List.of(new CronTask(NOTHING, cron)), Clock.fixed(now, zone)).time())
						.isBetween(now.minus(Duration.ofDays(2)), now);
				}
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "2, true" })
	void theOnlyScheduledMethodOfAJobCanBeRenamed(int methods, boolean runs) {
		Member old = new Member(HOURLY, false);
		old.ownership.held = true;
		assertThat(old.trigger("10:00:00")).isTrue();
		GuardedJob job = new GuardedJob("billing", old.ownership.runtime);
		List<ScheduledRuns> renamed = IntStream.range(0, methods)
			.mapToObj((i) -> new ScheduledRuns(job, "Renamed.run" + i, "renamed.run" + i, false, List.of(HOURLY), old))
			.toList();
		assertThat(old.finish(renamed.get(0).tryBeginRun())).isEqualTo(runs);
	}

	@Test
	void triggersThatAnotherMemberRanAreNotCountedAsSkipped() {
		Member cutOff = new Member(ON_THE_HOUR, false);
		List.of("10:00:00", "11:00:00", "12:00:00").forEach(cutOff::trigger);
		cutOff.ownership.recordRun("billing/work.run", time("11:00:00"));
		cutOff.ownership.held = true;
		assertThat(cutOff.catchUp("12:00:05")).isTrue();
		assertThat(cutOff.job.runCount(Outcome.SKIPPED)).isZero();
	}

	@Test
	void aTriggerThatNoMemberRunsIsLoggedOnce(CapturedOutput output) {
		Member member = new Member(ON_THE_HOUR, false);
		member.trigger("10:00:00");
		member.catchUp("10:00:59");
		assertThat(output).doesNotContain("No member has reported");
		member.catchUp("10:01:01");
		member.catchUp("10:02:00");
		assertThat(output).containsOnlyOnce("No member has reported the run of Work.run of job 'billing'");
	}

	@Test
	void aTriggerWaitsForALateRun() {
		Member member = new Member(ON_THE_HOUR, false);
		member.trigger("10:00:00");
		member.ownership.held = true;
		Runnable end = Objects.requireNonNull(member.runs.tryBeginLateRun());
		AtomicBoolean ran = new AtomicBoolean();
		Thread scheduler = new Thread(() -> ran.set(member.trigger("11:00:00")));
		scheduler.start();
		await("the waiting trigger").until(() -> scheduler.getState() == Thread.State.WAITING);
		assertThat(ran).isFalse();
		end.run();
		await("the run").untilTrue(ran);
	}

	@ParameterizedTest
	@CsvSource({ "0 0 2 * * *, 00:59:59.700, 01:00:00", "0 0 2 * * *, 13:00:00, 01:00:00",
			"* * * * * *, 10:00:00.800, 10:00:00", "* * * * * *, 10:00:00.999, 10:00:01",
			"* * 2 * * *, 10:00:00, 01:59:59" })
	void theNominalTimeToleratesAnEarlyOrLateScheduler(String cron, String now, String nominal) {
		Task task = new CronTask(NOTHING, new CronTrigger(cron, ZoneOffset.ofHours(1)));
		assertThat(Occurrence.of(List.of(task), Clock.fixed(time(now), ZoneOffset.UTC)).time())
			.isEqualTo(time(nominal));
	}

	private static Instant time(String time) {
		return Instant.parse("2030-01-01T" + time + "Z");
	}

	private final class Member extends Clock {

		private final TestOwnership ownership = new TestOwnership("billing", ScheduledRunsTests.this.history);

		private final GuardedJob job = new GuardedJob("billing", this.ownership.runtime);

		private final ScheduledRuns runs;

		private volatile Instant now;

		Member(Task schedule, boolean skip) {
			this(schedule, skip, Instant.EPOCH);
		}

		Member(Task schedule, boolean skip, Instant start) {
			this.now = start;
			this.runs = new ScheduledRuns(this.job, "Work.run", "work.run", skip, List.of(schedule), this);
		}

		boolean trigger(String time) {
			this.now = time(time);
			return finish(this.runs.tryBeginRun());
		}

		boolean catchUp(String time) {
			this.now = time(time);
			return this.runs.tryClaimLateRun() && finish(this.runs.tryBeginLateRun());
		}

		private boolean finish(@Nullable Runnable end) {
			if (end != null) {
				end.run();
			}
			return end != null;
		}

		@Override
		public Instant instant() {
			return this.now;
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			return this;
		}

	}

}
