package io.membership.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.cluster.Cluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.testing.ExpectedError;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Test classes do not affect each other, and run with the configuration of the guides.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class SuiteTests {

	private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\\R(.*?)^```$");

	/** Variations that the guides do not show. */
	private static final String MORE_PLACEHOLDERS = """
			membership:
			  join: ["${SEED}"]
			  encryption.keys: ["${NEW_KEY}", "${OLD_KEY}"]
			  rpc.address: ${RPC_ADDRESS}
			  seeds.dns: orders.internal
			  seeds.srv: orders.service.consul
			  services.consul.url: http://127.0.0.1:8500
			  services.consul.token: ${CONSUL_HTTP_TOKEN}
			""";

	@BeforeAll
	static void combineTheExamplesOfTheGuides() throws IOException {
		List<String> examples = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
			for (Path page : files.filter((file) -> file.toString().endsWith(".md")).sorted().toList()) {
				YAML.matcher(Files.readString(page))
					.results()
					.map((match) -> match.group(1))
					.filter((yaml) -> yaml.lines().anyMatch((line) -> line.startsWith("membership")))
					.filter((yaml) -> !yaml.contains("protocol: memberlist"))
					.forEach(examples::add);
			}
		}
		assertThat(examples).anyMatch((yaml) -> yaml.contains("${RPC_KEY}"));
		examples.add(MORE_PLACEHOLDERS);
		Files.writeString(Files.createDirectories(Path.of("target")).resolve("guides.yml"),
				String.join("---\n", examples));
	}

	@Nested
	@Order(1)
	@MembershipTest(classes = { TestApplication.class, Listener.class })
	class TheFirstClass {

		@RepeatedTest(2)
		void beginsEachTestWithoutTags(@Autowired TestCluster cluster, @Autowired Cluster application,
				@Autowired ClusterEvents events) {
			assertThat(cluster.member("member-1").cluster().tags()).isEmpty();
			assertThat(application.member("member-1").orElseThrow().tags()).isEmpty();
			assertThat(events.of(MemberUpdatedEvent.class)).isEmpty();
			cluster.member("member-1").setTags(Map.of("role", "web"));
		}

	}

	@Nested
	@Order(2)
	@DirtiesContext
	@MembershipTest(properties = "spring.config.location=file:target/guides.yml")
	class AClassWithTheConfigurationOfTheGuides {

		@RepeatedTest(2)
		void needsNoVariablesOrCertificates(@Autowired TestCluster cluster, @Autowired Cluster application) {
			assertThat(application.allMembers()).hasSize(3);
			cluster.member("member-1").sendRemoteEvent(new ClusterRefreshEvent());
		}

	}

	@Nested
	@Order(3)
	@DirtiesContext
	@MembershipTest(classes = { TestApplication.class, Listener.class })
	class AClassThatReusesTheFirstContext {

		@Test
		void hasSeenNoFailure(@Autowired Listener listener) {
			assertThat(listener.events).noneMatch(MemberFailedEvent.class::isInstance);
		}

	}

	@Nested
	@DirtiesContext
	@MembershipTest(classes = { TestApplication.class, FailingListener.class })
	@ExpectedError("A listener of")
	class AClassWithAFailingListener {

		@Test
		void stillRecordsEvents(@Autowired TestCluster cluster, @Autowired ClusterEvents events) {
			cluster.member("member-1").setTags(Map.of("role", "web"));
			assertThat(events).containsUpdated("member-1");
		}

	}

	@Nested
	class ASimulation {

		private SimulatedCluster prepared;

		@BeforeEach
		void prepare(SimulatedCluster cluster) {
			this.prepared = cluster;
		}

		@ClusterSimulation(seeds = 2, members = 2)
		void getsTheClusterOfItsSetup(SimulatedCluster cluster) {
			assertThat(cluster).isSameAs(this.prepared);
		}

	}

	static class Listener {

		private final List<MemberEvent> events = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(MemberEvent event) {
			this.events.add(event);
		}

	}

	static class FailingListener {

		@EventListener
		void changed(MemberEvent event) {
			throw new IllegalStateException("Expected by the test");
		}

	}

}
