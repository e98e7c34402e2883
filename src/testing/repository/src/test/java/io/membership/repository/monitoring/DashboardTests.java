package io.membership.repository.monitoring;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.internal.wire.MessageType;
import io.membership.jobs.OnOwner;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.PrometheusServer;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.annotation.Bean;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real Prometheus knows the address of one member and discovers the other two, each a
 * separate process. One is killed: every panel and every alert rule then has data.
 */
@RequiresProgram("prometheus")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DashboardTests {

	private final List<SampleProcess> members = new ArrayList<>();

	private PrometheusServer prometheus;

	@BeforeAll
	void threeMembersAreWatchedAndOneIsKilled(@TempDir Path folder) throws Exception {
		Path logs = TestProcess.newLogFolder("monitoring");
		SampleProcess seed = member(logs, "node-1", Map.of());
		seed.start();
		for (String name : List.of("node-2", "node-3")) {
			member(logs, name, Map.of("membership.join", seed.address())).launch();
		}
		this.members.forEach(SampleProcess::awaitReady);
		this.prometheus = new PrometheusServer(folder,
				URI.create(seed.actuator().baseUrl() + "/clusterservices/prometheus"));
		this.prometheus.start();
		for (SampleProcess member : this.members) {
			eventually(() -> assertThat(member.aliveMembers()).isEqualTo(3));
		}
		awaitValues(3, "membership_members{status=\"alive\"} == 3");
		awaitValues(3, "membership_services_instances{status=\"passing\"} == 3");
		assertThat(this.members.get(0).say("hello")).isEqualTo(200);
		for (SampleProcess member : this.members) {
			eventually(() -> assertThat(member.messages()).containsExactly("hello"));
		}
		sendPacketOfAnotherCluster(seed);
		sendEncryptedRequest(seed);
		awaitValues(1, "membership_drops_total{reason=\"label_mismatch\"} > 0");
		this.members.get(2).kill();
		awaitValues(2, "membership_members{status=\"failed\"} == 1");
		awaitValues(2, "membership_job_owner == 1");
	}

	@AfterAll
	void end() {
		this.members.forEach(SampleProcess::close);
		if (this.prometheus != null) {
			this.prometheus.close();
		}
	}

	@Test
	void everyPanelShowsData() throws Exception {
		List<PrometheusQuery> queries = withData(PrometheusQuery.ofDashboards());
		assertThat(queries).hasSizeGreaterThan(30);
		for (PrometheusQuery query : queries) {
			eventually(() -> assertThat(this.prometheus.queryValues(query.expression())).as(query.toString())
				.isNotEmpty());
		}
	}

	@Test
	void everyAlertRuleHasDataToEvaluate() throws Exception {
		List<PrometheusQuery> rules = PrometheusQuery.ofAlertRules();
		assertThat(rules).isNotEmpty();
		eventually(() -> assertThat(this.prometheus.healthyRules())
			.containsExactlyInAnyOrderElementsOf(rules.stream().map(PrometheusQuery::origin).toList()));
		for (PrometheusQuery rule : withData(rules)) {
			PrometheusQuery query = rule.withBoolComparisons();
			eventually(() -> assertThat(this.prometheus.queryValues(query.expression())).as(query.toString())
				.isNotEmpty());
		}
	}

	@Test
	void theFailureIsCountedAndRaisesItsAlert() {
		eventually(() -> assertThat(this.prometheus.alerts()).contains("MembershipMemberFailed"));
		awaitValues(2, "membership_member_events_total{event=\"failed\"} == 1");
		awaitValues(2, "membership_info{membership_cluster=\"shop\", membership_member=~\"node-[12]\"}");
	}

	@Test
	void aNearlyFullMapIsShownAsMemoryUsageAndRaisesItsAlert() throws IOException {
		awaitValues(2,
				PrometheusQuery.ofDashboards()
					.stream()
					.filter((query) -> query.origin().contains("Memory usage"))
					.map((query) -> query.expression() + " > 0.8")
					.collect(Collectors.joining(" or ")));
		eventually(() -> assertThat(this.prometheus.alerts()).contains("MembershipMapsNearlyFull"));
	}

	@Test
	void theServiceOfTheMemberThatFailedIsCriticalAndTheOthersAreInSync() throws Exception {
		for (String expected : List.of("membership_services_instances{status=\"passing\"} == 2",
				"membership_services_instances{status=\"critical\"} == 1", "membership_services_out_of_sync == 0",
				"membership_services_full_sync_age_seconds < 120", "membership_services_sync_failures_total == 0")) {
			awaitValues(2, expected);
		}
	}

	/** These members have no certificates. */
	private static boolean hasNoData(PrometheusQuery query) {
		return query.expression().contains("membership_certificate_");
	}

	private static List<PrometheusQuery> withData(List<PrometheusQuery> queries) {
		return queries.stream().filter((query) -> !hasNoData(query)).toList();
	}

	private static void sendPacketOfAnotherCluster(SampleProcess member) throws IOException {
		URI address = URI.create("udp://" + member.address());
		try (DatagramSocket socket = new DatagramSocket()) {
			byte[] labeled = { (byte) MessageType.LABEL, 1, 'x', (byte) MessageType.USER.code(), 0 };
			socket.send(new DatagramPacket(labeled, labeled.length,
					new InetSocketAddress(address.getHost(), address.getPort())));
		}
	}

	/** The members have no key. */
	private static void sendEncryptedRequest(SampleProcess member) throws IOException {
		URI address = URI.create("tcp://" + member.address());
		try (Socket socket = new Socket(address.getHost(), address.getPort())) {
			socket.getOutputStream()
				.write(new byte[] { (byte) MessageType.LABEL, 4, 's', 'h', 'o', 'p',
						(byte) MessageType.ENCRYPT.code() });
			assertThat(socket.getInputStream().readAllBytes()).as("the refusal").isNotEmpty();
		}
	}

	private SampleProcess member(Path logs, String name, Map<String, Object> properties) {
		Map<String, Object> all = new HashMap<>(properties);
		all.put("membership.cluster-name", "shop");
		all.put("membership.limits.memory", "16MB");
		all.put("spring.main.sources", Workload.class.getName());
		SampleProcess member = new SampleProcess(logs, name, all);
		this.members.add(member);
		return member;
	}

	private void awaitValues(int count, String expression) {
		eventually(() -> assertThat(this.prometheus.queryValues(expression)).as(expression).hasSize(count));
	}

	/**
	 * Adds two jobs and a nearly full map, which the sample application does not have.
	 */
	@EnableScheduling
	public static class Workload {

		@Bean
		ReplicatedMap<String> documents(ReplicatedMaps maps) {
			return maps.create("documents", ParameterizedTypeReference.<String>forType(String.class),
					() -> IntStream.range(0, 48)
						.boxed()
						.collect(Collectors.toMap(String::valueOf, (_) -> "x".repeat(50_000))));
		}

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		public void bill() {
		}

		@OnOwner("reports")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		public void report() {
		}

	}

}
