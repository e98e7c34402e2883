package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.repository.monitoring.RecordedSeries.Ingestion;
import io.membership.repository.monitoring.Situation.PanelValue;
import io.membership.simulation.LinkConditions;
import io.membership.testing.RequiresProgram;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.membership.repository.monitoring.Deployment.withAdvertisedAddress;
import static io.membership.repository.monitoring.Deployment.withKeys;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Causes incidents and ordinary operations in simulated members, checks what the alerts,
 * the dashboards and the logs show, and follows the advice to the recovery. The logs and
 * alerts up to the recovery are written to {@code target/drill}.
 */
@RequiresProgram("promtool")
class IncidentDrillTests {

	@TempDir
	private static Path directory;

	/** Three times as long as Kubernetes deployments list a failed member. */
	private static final Duration FAULT_DURATION = Duration.ofMinutes(15);

	private static final Duration ALERT_LIMIT = Duration.ofMinutes(8);

	private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(4);

	/** Some alerts count the events of the last five minutes. */
	private static final Duration RESOLUTION_LIMIT = Duration.ofMinutes(6);

	/** These outlast the pauses of a crash loop. */
	private static final Set<String> CRASH_LOOP_ALERTS = Set.of("MembershipFlapping", "MembershipEncryptionMismatch");

	private static final Duration CRASH_LOOP_RESOLUTION_LIMIT = Duration.ofMinutes(11);

	private static final String EXITED = "has failed: its process has exited";

	private static final String SILENT = "has failed: it does not respond";

	private static final String UNREACHABLE = "cannot reach this member at its advertised address";

	private static final String WRONG_KEY = "uses another encryption key";

	private static final String STALLED = "This member was stalled for";

	private static final String BLOCKED = "has not finished an event";

	/** A log may name one of these causes only if the situation expects it. */
	private static final List<String> CAUSES = List.of(EXITED, SILENT, UNREACHABLE, WRONG_KEY, STALLED, BLOCKED,
			"but not by UDP", "cannot be watched", "the network drops UDP");

	static Stream<Situation> incidents() {
		return Stream.of(
				new Situation("a crash", 5).when((it) -> it.kill(4))
					.raises("MembershipMemberFailed")
					.shows("Failed", 1)
					.shows("Alive", 4)
					.logs(1, "node-4 (10.0.0.4:7946) " + EXITED)
					.recoversBy((it) -> it.start(4)),
				new Situation("a crash loop", 5).when((it) -> crashWithBackOff(it, 3))
					.raises("MembershipFlapping")
					.raisesTemporarily("MembershipMemberFailed")
					.showsAtLeast("Member events", "failed", 1)
					.logs(1, "node-3 (10.0.0.3:7946) " + EXITED)
					.recoversBy((it) -> it.start(3)),
				new Situation("a link with outages too short for a failure", 5).when((it) -> flapLink(it, 1, 3, 20))
					.raises("MembershipUnhealthy node-1")
					.shows("Failed", 0)
					.showsAtLeast("Stalls and false suspicions", "node-1", 5)
					.logs(2, "Suspecting member node-1")
					.logs(1, "Refuting a report from")
					.recoversBy((it) -> replaceInstance(it, 1, 6)),
				new Situation("an even split", 4).given(IncidentDrillTests::useKubernetesDefaults)
					.when((it) -> it.isolate(1, 3))
					.raises("MembershipViewsDiffer")
					.raisesTemporarily("MembershipMemberFailed")
					.shows("Views differ by", 2)
					.shows("Failed", 0)
					.shows("Job owners", 2)
					.logs(1, "node-2 (10.0.0.2:7946) " + SILENT)
					.logs(2, "node-1 (10.0.0.1:7946) " + SILENT)
					.recoversBy(Deployment::heal),
				new Situation("a split that heals by itself", 6).when((it) -> {
					it.isolate(1, 6);
					it.advanceSeconds(130);
					it.heal();
				}).raisesTemporarily("MembershipMemberFailed").logs(2, "node-6 (10.0.0.6:7946) " + SILENT),
				createWrongAddressIncident("a wrong advertised address", 5)
					.when((it) -> it.start(5, withAdvertisedAddress("172.17.0.2"))),
				new Situation("a firewall that allows only TCP", 3)
					.when((it) -> it.network().conditions(LinkConditions.GOOD.withPacketsBlocked()))
					.raises("MembershipUdpBlocked node-1", "MembershipUdpBlocked node-2", "MembershipUdpBlocked node-3")
					.shows("Failed", 0)
					.shows("Alive", 3)
					.logs(1, "answers by TCP but not by UDP")
					.recoversBy((it) -> it.network().conditions(LinkConditions.GOOD)),
				new Situation("a wrong key", 4).when((it) -> it.restart(2, withKeys(2)))
					.raises("MembershipAlone node-2", "MembershipEncryptionMismatch")
					// Must outlast a single burst, so it may start after the usual limit.
					.mayRaise("MembershipEncryptionMismatch")
					.shows("Views differ by", 3)
					.showsAtLeast("Rejected traffic and errors", "decryption_failed", 1)
					.logs(2, "10.0.0.1:7946 " + WRONG_KEY)
					.logs(1, WRONG_KEY)
					.recoversBy((it) -> it.restart(2)),
				new Situation("a duplicate name", 3).when((it) -> it.start(4, (config) -> config.withName("node-2")))
					.raises("MembershipAlone node-4", "MembershipMemberFailed")
					.shows("Views differ by", 3)
					.logs(4, "uses the name of this member")
					// after it has withdrawn, the others look failed to it
					.logs(4, SILENT)
					.logs(1, "10.0.0.4:7946 claims the name")
					.recoversBy((it) -> it.restart(4)),
				new Situation("a member that stops in a running application", 3).when((it) -> it.stopMember(1))
					.raises("MembershipStopped node-1")
					.shows("Alive", 2)
					.logs(1, "Cluster member node-1 stopped")
					.recoversBy((it) -> it.restart(1)),
				new Situation("a starved member", 5).when((it) -> limitCpu(it, 4, 10))
					.raises("MembershipStarved node-4")
					.shows("Failed", 0)
					.showsAtLeast("Stalls and false suspicions", "node-4", 100)
					.logs(4, STALLED)
					.recoversBy((it) -> limitCpu(it, 4, 100)),
				new Situation("a blocked event loop", 4).when((it) -> it.member(3).faults().pause())
					.raises("MembershipLoopStalled node-3", "MembershipMemberFailed")
					.shows("Failed", 1)
					.logs(1, "node-3 (10.0.0.3:7946) " + SILENT)
					.recoversBy((it) -> killAndStart(it, 3)),
				new Situation("a stuck listener with a full queue", 3)
					.given((it) -> it
						.configure((config) -> config.withEvents((events) -> events.withQueueCapacity(16))))
					.when((it) -> blockListener(it, 2))
					.raises("MembershipListenerBlocked node-2", "MembershipMessagesDropped node-2")
					.showsAtLeast("Dropped messages and listener errors", "application_queue_full", 25)
					.logs(2, BLOCKED)
					.logs(2, "events dropped so far")
					.recoversBy((it) -> killAndStart(it, 2)),
				new Situation("an expiring certificate", 2)
					.given((it) -> it.setCertificateValidity(Duration.ofDays(90)))
					.when((it) -> it.setCertificateValidity(Duration.ofDays(6)))
					.raises("MembershipCertificateExpiring node-1", "MembershipCertificateExpiring node-2")
					.recoversBy((it) -> it.setCertificateValidity(Duration.ofDays(90))),
				new Situation("a lost quorum", 3).given((it) -> it.setQuorumSize(2))
					.when((it) -> IntStream.of(1, 3).forEach(it::kill))
					.raises("MembershipJobWithoutOwner", "MembershipMemberFailed")
					.shows("Jobs without an owner", 1)
					.shows("Members without a quorum", 1)
					.logs(2, EXITED)
					.logs(2, "This member has lost its quorum")
					.recoversBy((it) -> IntStream.of(1, 3).forEach(it::start)));
	}

	/** Other causes of the alerts that {@link #incidents()} raise. */
	static Stream<Situation> similarIncidents() {
		return Stream.of(
				new Situation("a lost host", 5).when((it) -> loseHost(it, 2))
					.raises("MembershipMemberFailed")
					.shows("Failed", 1)
					.shows("Alive", 4)
					.logs(1, "node-2 (10.0.0.2:7946) " + SILENT)
					.recoversBy((it) -> it.await(it.member(1).cluster().forceLeave("node-2", true))),
				new Situation("a flapping link", 5).when((it) -> flapLink(it, 5, 20, 50))
					.raises("MembershipFlapping")
					.mayRaise("MembershipMemberFailed", "MembershipUnhealthy node-5")
					.showsAtLeast("Member events", "failed", 3)
					.logs(1, "node-5 (10.0.0.5:7946) " + SILENT)
					.logs(5, "Refuting a report from")
					.recoversBy((it) -> replaceInstance(it, 5, 6)),
				new Situation("an uneven split", 6).given(IncidentDrillTests::useKubernetesDefaults).when((it) -> {
					it.isolate(2, 5);
					it.advanceSeconds(480);
					IntStream.of(3, 4, 6).forEach(it::restart);
				})
					.raises("MembershipViewsDiffer")
					.raisesTemporarily("MembershipMemberFailed")
					.shows("Views differ by", 4)
					.shows("Failed", 0)
					.logs(1, "node-5 (10.0.0.5:7946) " + SILENT)
					.logs(5, "node-1 (10.0.0.1:7946) " + SILENT)
					.recoversBy(Deployment::heal),
				createWrongAddressIncident("a restart with a wrong advertised address", 3)
					.when((it) -> it.restart(3, withAdvertisedAddress("172.17.0.2"))),
				new Situation("a stuck listener", 4).when((it) -> blockListener(it, 1))
					.raises("MembershipListenerBlocked node-1")
					.showsAtLeast("Listener queue", "node-1", 80)
					.logs(1, BLOCKED)
					.recoversBy((it) -> killAndStart(it, 1)));
	}

	private static Situation createWrongAddressIncident(String name, int number) {
		return new Situation(name, 4).given(IncidentDrillTests::useKubernetesDefaults)
			.raises("MembershipUnreachable node-" + number)
			.raisesTemporarily("MembershipMemberFailed")
			.shows("Unreachable", 1)
			.shows("Job owners", 1)
			.shows("Members without a quorum", 1)
			.logs(number, UNREACHABLE + " 172.17.0.2:7946")
			.logs(1, "node-" + number + " (172.17.0.2:7946) " + SILENT)
			.recoversBy((it) -> it.restart(number));
	}

	static Stream<Situation> operations() {
		return Stream
			.of(new Situation("a first start", 0).when((it) -> it.startAll(5)), new Situation("a single replica", 1),
					new Situation("the replacement of one instance", 2).when((it) -> replaceInstance(it, 1, 3)),
					new Situation("a rolling update with a surge", 8)
						.when((it) -> repeatEvery(it, 30, 8, (number) -> replaceInstance(it, number, number + 8))),
					new Situation("a rolling update without a surge", 8)
						.when((it) -> repeatEvery(it, 10, 8, it::restart)),
					new Situation("scaling up", 1)
						.when((it) -> repeatEvery(it, 30, 9, (number) -> it.start(number + 1))),
					new Situation("scaling down", 10).when((it) -> repeatEvery(it, 30, 9, it::stop)),
					new Situation("a key rotation", 4)
						.given((it) -> it.configure(
								(config) -> config.withKeyringFile(directory.resolve(config.memberlist().name()))))
						.when(IncidentDrillTests::rotateKey))
			.map((operation) -> operation.neverLogs(" WARN ", "Suspecting"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource({ "incidents", "operations" })
	void theAlertsTheDashboardsAndTheLogsShowWhatHappened(Situation situation, @TempDir Path temp) throws IOException {
		Path folder = Files.createDirectories(Path.of("target", "drill", situation.name.replace(' ', '-')));
		SoftAssertions softly = new SoftAssertions();
		try (Deployment deployment = new Deployment()) {
			RecordedSeries series = new RecordedSeries(deployment);
			situation.setup.accept(deployment);
			deployment.startAll(situation.size);
			Duration start = advanceTo(deployment, Duration.ofMinutes(3));
			deployment.logs().mark();
			situation.cause.accept(deployment);
			Duration end = advanceTo(deployment,
					situation.lastingAlerts.isEmpty() ? start : start.plus(FAULT_DURATION));
			deployment.logs().writeTo(folder);
			checkLogs(softly, situation, deployment.logs());
			situation.recovery.accept(deployment);
			Duration recovered = advanceTo(deployment, end.plus(RECOVERY_LIMIT));
			Timeline timeline = new Timeline(start, end,
					advanceTo(deployment, end.plus(Collections.disjoint(situation.lastingAlerts, CRASH_LOOP_ALERTS)
							? RESOLUTION_LIMIT : CRASH_LOOP_RESOLUTION_LIMIT)));

			List<PanelValue> healthy = healthyPanels(deployment.running().size());
			Set<String> titles = Stream.concat(situation.panels.stream(), healthy.stream())
				.map(PanelValue::title)
				.collect(Collectors.toSet());
			Evaluation evaluation = new Evaluation(series, titles, List.of(end, recovered, timeline.resolved()), temp);
			Files.write(folder.resolve("alerts.log"), evaluation.notifications(Ingestion.SCRAPED, end));
			for (Ingestion ingestion : Ingestion.values()) {
				checkAlerts(softly, situation, ingestion, evaluation.firingTimes(ingestion), timeline);
				checkPanels(softly, situation.panels, ingestion, evaluation, end);
				checkPanels(softly, healthy, ingestion, evaluation, recovered);
			}
		}
		softly.assertAll();
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}")
	@MethodSource("similarIncidents")
	void theSameHoldsForSimilarIncidents(Situation situation, @TempDir Path temp) throws IOException {
		theAlertsTheDashboardsAndTheLogsShowWhatHappened(situation, temp);
	}

	private static List<PanelValue> healthyPanels(int size) {
		return new Situation("a healthy cluster", size).shows("Alive", size)
			.shows("Suspect", 0)
			.shows("Failed", 0)
			.shows("Unreachable", 0)
			.shows("Views differ by", 0)
			.shows("Members without a quorum", 0)
			.shows("Jobs without an owner", 0)
			.shows("Job owners", 1).panels;
	}

	private static void checkLogs(SoftAssertions softly, Situation situation, MemberLogs logs) {
		situation.logLines
			.forEach((line) -> softly.assertThat(logs.of(line.member())).as("%s", line).contains(line.text()));
		Stream<String> otherCauses = CAUSES.stream()
			.filter((cause) -> situation.logLines.stream().noneMatch((line) -> line.text().contains(cause)));
		Stream.concat(otherCauses, situation.wrongCauses.stream())
			.forEach((cause) -> softly
				.assertThat(logs.sinceMark().stream().filter((line) -> line.contains(cause)).toList())
				.as("lines with a wrong cause")
				.isEmpty());
	}

	private static void checkAlerts(SoftAssertions softly, Situation situation, Ingestion ingestion,
			Map<String, NavigableSet<Duration>> firing, Timeline timeline) {
		Set<String> expected = new TreeSet<>(situation.lastingAlerts);
		expected.addAll(situation.temporaryAlerts);
		situation.possibleAlerts.stream().filter(firing::containsKey).forEach(expected::add);
		softly.assertThat(firing.keySet()).as("%s: alerts", ingestion).isEqualTo(expected);
		firing.forEach((alert, times) -> {
			softly.assertThat(times.first())
				.as("%s: start of %s", ingestion, alert)
				.isBetween(timeline.start(), situation.possibleAlerts.contains(alert) ? timeline.resolved()
						: timeline.start().plus(ALERT_LIMIT));
			softly.assertThat(times.last()).as("%s: end of %s", ingestion, alert).isLessThan(timeline.resolved());
			if (situation.lastingAlerts.contains(alert)) {
				softly
					.assertThat(Stream
						.iterate(times.first(), (time) -> time.compareTo(timeline.end()) <= 0,
								(time) -> time.plus(Evaluation.INTERVAL))
						.filter((time) -> !times.contains(time))
						.toList())
					.as("%s: gaps in %s", ingestion, alert)
					.isEmpty();
			}
		});
	}

	private static void checkPanels(SoftAssertions softly, List<PanelValue> panels, Ingestion ingestion,
			Evaluation evaluation, Duration time) {
		for (PanelValue panel : panels) {
			softly
				.assertThat(evaluation.panelValues(ingestion, panel.title(), panel.label(), time)
					.stream()
					.reduce(Double::sum)
					.orElse(null))
				.as("%s: panel '%s' at %s", ingestion, panel.title(), time)
				.isBetween(panel.min(), panel.max());
		}
	}

	/**
	 * Advances to the first evaluation that is neither before the time nor in the past.
	 */
	private static Duration advanceTo(Deployment deployment, Duration earliest) {
		Duration now = deployment.simulation().now();
		Duration time = earliest;
		while (time.compareTo(now) < 0) {
			time = time.plus(Evaluation.INTERVAL);
		}
		deployment.simulation().runFor(time.minus(now));
		return time;
	}

	private static void useKubernetesDefaults(Deployment deployment) {
		Duration retention = Duration.ofMinutes(5);
		deployment.configure((config) -> config
			.withMembers((members) -> members.withReconnectTimeout(retention).withTombstoneTimeout(retention)));
	}

	private static void loseHost(Deployment deployment, int number) {
		deployment.isolate(number);
		deployment.kill(number);
	}

	private static void killAndStart(Deployment deployment, int number) {
		deployment.kill(number);
		deployment.advanceSeconds(10);
		deployment.start(number);
	}

	/** The delays are those of Kubernetes' CrashLoopBackOff. */
	private static void crashWithBackOff(Deployment deployment, int number) {
		deployment.kill(number);
		for (int delay : List.of(10, 20, 40, 80, 160, 300, 300, 300, 300)) {
			deployment.advanceSeconds(delay);
			deployment.start(number);
			deployment.advanceSeconds(25);
			deployment.kill(number);
		}
		deployment.advanceSeconds(60);
	}

	private static void flapLink(Deployment deployment, int number, int secondsDown, int secondsUp) {
		repeatEvery(deployment, secondsUp, (int) FAULT_DURATION.toSeconds() / (secondsDown + secondsUp) + 1,
				(round) -> {
					deployment.isolate(number);
					deployment.advanceSeconds(secondsDown);
					deployment.heal();
				});
	}

	private static void limitCpu(Deployment deployment, int number, int percent) {
		deployment.member(number).faults().throttle(Duration.ofMillis(percent), Duration.ofMillis(100));
	}

	private static void blockListener(Deployment deployment, int number) {
		deployment.addBlockedListener(number);
		repeatEvery(deployment, 10, (int) FAULT_DURATION.toSeconds() / 10, (round) -> deployment.publishEvents(3, 1));
	}

	private static void replaceInstance(Deployment deployment, int number, int successor) {
		deployment.start(successor);
		deployment.advanceSeconds(25);
		deployment.stop(number);
	}

	private static void rotateKey(Deployment deployment) {
		double usage = readKeyUsage(deployment);
		String key = Base64.getEncoder().encodeToString(Deployment.createKey(2));
		deployment.logs()
			.runAs(Deployment.addressOf(1), () -> deployment.await(deployment.member(1).cluster().keys().rotate(key)));
		assertThat(readKeyUsage(deployment)).as("the value behind MembershipKeyUsageHigh").isLessThan(usage / 2);
		// this member can return only if the others use the new key
		deployment.restart(4, withKeys(2));
	}

	private static double readKeyUsage(Deployment deployment) {
		return Double.parseDouble(deployment.running().get(2).scrape().get("membership_encryption_key_usage_ratio"));
	}

	private static void repeatEvery(Deployment deployment, int seconds, int rounds, IntConsumer action) {
		for (int round = 1; round <= rounds; round++) {
			action.accept(round);
			deployment.advanceSeconds(seconds);
		}
	}

	private record Timeline(Duration start, Duration end, Duration resolved) {
	}

}
