package io.membership.repository.monitoring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.JsonApi;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator monitors healthy members, one behind a firewall, and one in a partition.
 */
@RequiresVirtualNetwork
@RequiresProgram("chromium")
@Tag("slow")
class MonitoringSideEffectTests {

	private static final List<String> NAMES = List.of("seed", "healthy", "firewalled", "partitioned");

	@TempDir
	private Path folder;

	@Test
	void readOperationsAndConsolePagesCauseNoMemberEventAndChangeNoHealthStatus() {
		try (VirtualNetwork network = new VirtualNetwork()) {
			List<VirtualHost> hosts = NAMES.stream()
				.map((name) -> network.addHost(name).connect("eth0", "lan", "10.0.0." + number(name) + "/24"))
				.toList();
			List<SampleProcess> samples = hosts.stream().map(this::createSample).toList();
			try {
				samples.forEach(SampleProcess::launch);
				samples.forEach(SampleProcess::awaitReady);
				samples.forEach((sample) -> eventually(() -> assertThat(sample.log()).contains("cluster size: 4")));
				hosts.get(2)
					.run("nft", "add table inet test; add chain inet test in { type filter hook input priority 0; }; "
							+ "add rule inet test in iif eth0 th dport 7946 drop");
				network.partition(List.of(hosts.get(3)));
				// This network is added last, or the partition would split it too.
				hosts.forEach((host) -> host.connect("eth1", "admin", "10.0.1." + number(host.name()) + "/24"));
				TestProcess operator = network.addHost("operator")
					.connect("eth0", "admin", "10.0.1.100/24")
					.start(this.folder.resolve("operator.log"), JavaCommand.of("-XX:TieredStopAtLevel=1", "-cp",
							System.getProperty("java.class.path"), Operator.class.getName(), this.folder.toString()));
				operator.allowExit();
				Eventually.await("the operator").atMost(Duration.ofMinutes(5)).until(() -> !operator.isAlive());
				assertThat(operator.awaitExit()).as(operator::log).isZero();
			}
			finally {
				samples.forEach(SampleProcess::close);
			}
		}
	}

	private SampleProcess createSample(VirtualHost host) {
		return new SampleProcess(this.folder, host.name(),
				Map.of("server.address", "0.0.0.0", "server.port", 8080, "membership.bind-address", "0.0.0.0",
						"membership.bind-port", 7946, "membership.join", "10.0.0.1:7946", "membership.encryption.keys",
						"MDEyMzQ1Njc4OWFiY2RlZg==")) {

			@Override
			protected List<String> launcher() {
				return host.command(List.of());
			}

		};
	}

	private static int number(String name) {
		return NAMES.indexOf(name) + 1;
	}

	/**
	 * Runs on a separate host, because the test's JVM cannot reach the virtual network.
	 */
	static final class Operator {

		private static final List<String> READ_OPERATIONS = List.of("clusterdiagnosis", "clusterkeys", "info",
				"prometheus", "metrics", "cluster?coordinates=true", "cluster/firewalled", "cluster?name=partitioned",
				"clusterconsole", "clusterconsole/overview", "clusterconsole/events", "clusterservices",
				"clusterservices/local", "clusterservices/catalog", "clusterservices/prometheus",
				"clusterservices/catalog/sample");

		public static void main(String[] arguments) {
			try (Browser browser = new Browser(Path.of(arguments[0]))) {
				browser.start();
				// The console records a failure later than the health shows it.
				Eventually.await("the failures")
					.during(Duration.ofSeconds(2))
					.untilAsserted(() -> NAMES.forEach(Operator::assertHealth));
				List<String> before = memberEvents();
				List.of("firewalled", "partitioned", "healthy").forEach((name) -> monitor(browser, name));
				assertThat(memberEvents()).isNotEmpty().containsExactlyElementsOf(before);
			}
		}

		private static void monitor(Browser browser, String name) {
			try (BrowserTab tab = browser.open(actuator(name).baseUrl() + "/clusterconsole", 1200, 900, "light")) {
				tab.await("document.querySelector('#connection')?.textContent === 'Live'");
				List<String> pages = tab.evaluate("[...document.querySelectorAll('nav a')].map((it) => it.hash)")
					.valueStream()
					.map(JsonNode::asString)
					.toList();
				assertThat(pages).contains("#overview", "#keys", "#diagnosis");
				for (String page : pages) {
					tab.evaluate("location.hash = '" + page + "'");
					tab.await("document.querySelector('nav [aria-current]').hash === '" + page + "'");
					NAMES.forEach(Operator::assertHealth);
				}
				// The tab stays open, so that the console keeps polling.
				for (String path : READ_OPERATIONS) {
					assertThat(actuator(name).respondsWithOk(path)).as("%s of %s", path, name).isTrue();
					NAMES.forEach(Operator::assertHealth);
				}
			}
		}

		private static void assertHealth(String name) {
			JsonNode health = JsonMapper.shared().readTree(actuator(name).send("GET", "health", null).body());
			assertThat(health.path("status").asString() + ", " + health.findPath("failed") + " failed")
				.as("the health of %s: %s", name, health)
				.isEqualTo(switch (name) {
					case "firewalled" -> "DOWN, 1 failed";
					case "partitioned" -> "UP, 3 failed";
					default -> "UP, 2 failed";
				});
		}

		/** Omits pauses and refuted suspicions, which a busy machine causes by itself. */
		private static List<String> memberEvents() {
			return NAMES.stream()
				.flatMap((name) -> actuator(name).get("clusterconsole/events")
					.path("events")
					.valueStream()
					.filter((event) -> !event.path("kind").asString().matches("stalled|suspected|recovered"))
					.map((event) -> name + ": " + event))
				.toList();
		}

		private static JsonApi actuator(String name) {
			return new JsonApi("http://10.0.1." + number(name) + ":8080/actuator");
		}

	}

}
