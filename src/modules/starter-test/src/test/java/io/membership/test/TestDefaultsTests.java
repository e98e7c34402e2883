package io.membership.test;

import java.time.Duration;
import java.util.List;

import io.membership.cluster.Cluster;
import io.membership.gossip.MemberlistConfig;
import io.membership.jobs.Quorum;
import io.membership.spring.internal.properties.MembershipProperties;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.SpringBootContextLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** An application in a test stays away from the cluster of its configuration file. */
class TestDefaultsTests {

	@Nested
	@SpringBootTest
	class AnApplicationWithoutSettingsOfTheTest {

		@Autowired
		private Cluster cluster;

		@Autowired
		private MembershipProperties properties;

		@Autowired
		@Qualifier("membershipAgentLifecycle")
		private Object agent;

		@Autowired
		private Quorum quorum;

		@Test
		void isOnTheLoopbackAddressAndAFreePort() {
			assertThat(this.cluster.memberlist().localMember().address().getAddress().isLoopbackAddress()).isTrue();
			assertThat(this.cluster.memberlist().localMember().address().getPort()).isPositive().isNotEqualTo(7946);
		}

		@Test
		void hasNoSeedsAndNoFiles() {
			MemberlistConfig config = this.cluster.config().memberlist();
			assertThat(config.seeds().addresses()).isEmpty();
			assertThat(config.seeds().provider()).isNull();
			assertThat(config.encryption().keyring().keys()).isEmpty();
			assertThat(this.cluster.config().snapshot().path()).isNull();
			assertThat(config.transport().cidrsAllowed()).isEmpty();
			assertThat(config.transport().tls()).isNull();
			assertThat(this.cluster.allMembers()).hasSize(1);
		}

		@Test
		void usesNeitherADatabaseNorADiscoveryClientForSeeds() {
			assertThat(this.properties.seeds().jdbc().enabled()).isFalse();
		}

		@Test
		void isAQuorumAlone() {
			assertThat(this.quorum.isPresent()).isTrue();
		}

		@Test
		void waitsForNothing() {
			assertThat(this.properties.waitForJoin()).isZero();
			assertThat(ReflectionTestUtils.<Object>invokeMethod(this.agent, "server")).isNull();
		}

	}

	@Nested
	@SpringBootTest(properties = "membership.node-name=of-the-test")
	@TestPropertySource(properties = "membership.profile=wan")
	class PropertiesOfTheTest {

		@Autowired
		private Cluster cluster;

		@Test
		void takePrecedence() {
			assertThat(this.cluster.config().memberlist().name()).isEqualTo("of-the-test");
			assertThat(this.cluster.config().memberlist().probe().interval()).isEqualTo(Duration.ofSeconds(5));
		}

	}

	@Nested
	@DirtiesContext
	@SpringBootTest(properties = "membership.test.defaults=false")
	@TestPropertySource(properties = { "membership.enabled=false" })
	class ATestOfTheConfigurationFile {

		@Autowired
		private Environment environment;

		@Test
		void disablesTheDefaults() {
			assertThat(this.environment.getProperty("membership.bind-port")).isEqualTo("7946");
		}

	}

	@Test
	void anApplicationThatIsStartedByItsMainMethodKeepsItsConfiguration() {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(TestApplication.class)
			.web(WebApplicationType.NONE)
			.run("--membership.enabled=false")) {
			assertThat(context.getEnvironment().getProperty("membership.encryption.required")).isEqualTo("true");
			assertThat(context.getEnvironment().getProperty("membership.join")).startsWith("192.0.2.10");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void eachContextGetsADifferentMemberNameAndLogsOneLine(CapturedOutput output) {
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel(TestDefaultsContextCustomizerFactory.class.getName(), LogLevel.INFO);
		try {
			assertThat(nodeNameOfANewContext()).isNotEqualTo(nodeNameOfANewContext());
			assertThat(output.getOut().lines()).filteredOn((line) -> line.contains("membership test defaults"))
				.hasSize(2);
		}
		finally {
			logging.setLogLevel(TestDefaultsContextCustomizerFactory.class.getName(), null);
		}
	}

	private String nodeNameOfANewContext() {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			new TestDefaultsContextCustomizerFactory().createContextCustomizer(getClass(), List.of())
				.customizeContext(context,
						new MergedContextConfiguration(getClass(), null, null, null, new SpringBootContextLoader()));
			return context.getEnvironment().getRequiredProperty("membership.node-name");
		}
	}

}
