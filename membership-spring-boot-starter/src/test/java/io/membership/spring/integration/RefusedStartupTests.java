package io.membership.spring.integration;

import java.nio.file.Path;
import java.time.Duration;

import io.membership.Addresses;
import io.membership.gossip.Membership;
import io.membership.gossip.UserDelegate;
import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.spring.internal.lifecycle.MembershipJoinException;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A rolling update that changes a setting on which all members must agree. */
@ExtendWith(OutputCaptureExtension.class)
class RefusedStartupTests {

	private static final String KEY = "membership.encryption.keys=AQEBAQEBAQEBAQEBAQEBAQ==";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.gossip.interval=20ms",
				"membership.protocol=memberlist");

	@Tag("ci")
	@ParameterizedTest
	@CsvSource({ "membership.members.max=100, membership.cluster-name=shop, membership.cluster-name",
			"membership.cluster-name=shop, membership.members.max=100, membership.cluster-name",
			"membership.cluster-name=shop, membership.cluster-name=shpo, membership.cluster-name",
			"membership.members.max=100, " + KEY + ", membership.encryption.keys",
			KEY + ", membership.wait-for-join=1h, membership.encryption.keys",
			KEY + ", membership.encryption.keys=AgICAgICAgICAgICAgICAg==, membership.encryption.keys" })
	@Verifies("startup-refusal")
	void anotherNameOrKeyFailsTheStartup(String before, String after, String property, CapturedOutput output) {
		this.applications.start("old", before);
		assertRefused(output, property, after);
	}

	@Test
	@Tag("ci")
	@Verifies("startup-refusal")
	void addingTlsFailsTheStartup(@TempDir Path folder, CapturedOutput output) {
		this.applications.start("old");
		assertRefused(output, "membership.ssl.bundle", tls(folder));
	}

	@Test
	@Tag("ci")
	void removingTlsFailsTheStartup(@TempDir Path folder, CapturedOutput output) {
		this.applications.start("old", tls(folder));
		assertRefused(output, "membership.ssl.bundle");
	}

	@Test
	@Verifies("startup-refusal")
	void anApplicationWithOnlyTheStarterStartsAndReportsTheRefusal(CapturedOutput output) {
		String seed = address(this.applications.start("old", "membership.cluster-name=shop"));
		Membership member = withShortGrace()
			.start("new", "membership.cluster-name=shpo", "membership.wait-for-join=500ms")
			.getBean(Membership.class);
		Eventually.eventually(() -> assertThat(output.getAll().lines()).anySatisfy(
				(line) -> assertThat(line).contains("has not joined its cluster", seed, "membership.cluster-name")));
		assertThat(Eventually.result(member.memberlist().diagnose(), "the diagnosis").findings().toString())
			.contains(seed, "membership.cluster-name");
	}

	@Test
	@Tag("ci")
	void failFastFailsItWithTheReason(CapturedOutput output) {
		String seed = address(this.applications.start("old", "membership.cluster-name=shop"));
		assertThatThrownBy(() -> this.applications.start("new", "membership.cluster-name=shpo",
				"membership.wait-for-join=100ms", "membership.fail-fast=true"))
			.hasRootCauseInstanceOf(MembershipJoinException.class);
		assertThat(output.getAll().split("APPLICATION FAILED TO START")[1]).contains(seed, "membership.cluster-name");
	}

	@Test
	@Tag("ci")
	void aForeignSeedAmongGoodOnesIsHarmless() {
		String foreign = address(this.applications.startAlone("foreign", "membership.cluster-name=billing"));
		String good = address(this.applications.startAlone("old", "membership.cluster-name=shop"));
		ConfigurableApplicationContext context = this.applications.startAlone("new", "membership.cluster-name=shop",
				"membership.join=" + foreign + "," + good);
		assertThat(context.getBean(Membership.class).allMembers()).extracting("name").containsExactly("new", "old");
	}

	@Test
	@Tag("ci")
	void onlyItsOwnApplicationRefusesAMemberThatIsAmongItsSeeds() {
		String foreign = address(this.applications.startAlone("foreign", "spring.application.name=billing",
				"membership.cluster-name=billing"));
		int port = Ports.reserve();
		TestApplications seed = withShortGrace()
			.withProperties("membership.bind-port=" + port, "membership.join=" + foreign + ",127.0.0.1:" + port)
			.withInitializer((context) -> context.registerBean(ReplicatedState.class, ReplicatedState::new));
		assertThatThrownBy(() -> seed.startAlone("same", "spring.application.name=billing"))
			.hasRootCauseInstanceOf(MembershipJoinException.class);
		assertThat(seed.startAlone("other", "spring.application.name=shop").isRunning()).isTrue();
	}

	private void assertRefused(CapturedOutput output, String property, String... settings) {
		String port = "membership.bind-port=" + Ports.reserve();
		TestApplications changed = withShortGrace().withProperties(settings)
			.withInitializer((context) -> context.registerBean(ReplicatedState.class, ReplicatedState::new));
		assertThatThrownBy(() -> changed.start("new", port)).hasRootCauseInstanceOf(MembershipJoinException.class);
		ConfigurableApplicationContext old = this.applications.get("old");
		assertThat(output.getAll().split("APPLICATION FAILED TO START")[1]).contains(address(old), property);
		assertThat(old.getBean(Membership.class).allMembers()).hasSize(1);
		assertThat(old.getBean(ApplicationAvailability.class).getReadinessState())
			.isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(this.applications.startAlone("next", port).isRunning()).as("the port is free").isTrue();
	}

	private TestApplications withShortGrace() {
		MemberlistConfigCustomizer shortGrace = (config) -> config
			.withSeeds((seeds) -> seeds.withGrace(Duration.ofMillis(200)));
		return this.applications
			.withInitializer((context) -> context.registerBean(MemberlistConfigCustomizer.class, () -> shortGrace));
	}

	private static String[] tls(Path folder) {
		String files = TestCertificates.MEMBER.writeTo(folder).toUri().toString();
		String bundle = "spring.ssl.bundle.pem.members.";
		return new String[] { "membership.ssl.bundle=members", bundle + "keystore.certificate=" + files + "cert.pem",
				bundle + "keystore.private-key=" + files + "key.pem",
				bundle + "truststore.certificate=" + files + "ca.pem" };
	}

	private static String address(ConfigurableApplicationContext context) {
		return Addresses.format(context.getBean(Membership.class).memberlist().localMember().address());
	}

	/** Makes an application depend on its cluster. */
	static class ReplicatedState implements UserDelegate {

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
