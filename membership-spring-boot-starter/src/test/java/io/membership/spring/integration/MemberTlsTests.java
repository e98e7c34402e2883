package io.membership.spring.integration;

import java.net.DatagramSocket;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.Member;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

/** Members that protect their TCP connections with SSL bundles. */
@ExtendWith(OutputCaptureExtension.class)
class MemberTlsTests {

	/** Lets an application start although its seed refuses it. */
	private static final String NO_WAIT = "membership.wait-for-join=0s";

	@TempDir
	private Path folder;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@Test
	@Tag("ci")
	@Verifies("security-certificate-names")
	void aTrustedCertificateWithoutThePeerNameIsRefusedInBothDirectionsEvenWithTheKey() {
		String key = "membership.encryption.keys=AQEBAQEBAQEBAQEBAQEBAQ==";
		Cluster strict = start("strict", TestCertificates.MEMBER, key, "membership.ssl.peer-name=other.test");
		for (Cluster outsider : List.of(start("named", TestCertificates.RENEWED, key), start("plain", null, key))) {
			assertThat(reaches(outsider, strict)).isFalse();
			assertThat(reaches(strict, outsider)).isFalse();
			assertThat(outsider.allMembers()).hasSize(1);
		}
		assertThat(strict.allMembers()).hasSize(1);
	}

	@Test
	@Tag("ci")
	@Verifies("security-certificate-names")
	void aTrustedCertificateForAnotherAddressIsRefusedInBothDirections() {
		Cluster strict = start("strict", TestCertificates.MEMBER, "membership.ssl.verify-address=true");
		Cluster outsider = start("outsider", TestCertificates.OTHER_HOST);
		assertThat(reaches(outsider, strict)).isFalse();
		assertThat(reaches(strict, outsider)).isFalse();
		assertThat(strict.allMembers()).hasSize(1);
	}

	@Test
	@Tag("ci")
	@Verifies({ "tls-untrusted", "security-tls", "bound-certificate-chains" })
	void aPeerWithAnUntrustedCertificateIsNotListedEvenWithTheKey() {
		String key = "membership.encryption.keys=AQEBAQEBAQEBAQEBAQEBAQ==";
		Cluster member = start("member", TestCertificates.MEMBER, key);
		Cluster outsider = start("outsider", TestCertificates.OTHER_AUTHORITY, key);
		assertThat(reaches(outsider, member)).isFalse();
		assertThat(reaches(member, outsider)).isFalse();
		// The message shows that a bundle from properties checks signatures first.
		assertThat(member.join(List.of("127.0.0.1:" + port(outsider)), false).join().failures().toString())
			.contains("not signed by a trusted authority", "sends its current intermediate certificates");
		assertThat(member.allMembers()).hasSize(1);
	}

	@Test
	void membersWhoseBundlesTrustEachOtherJoin() {
		Cluster one = start("one", TestCertificates.MEMBER, "membership.ssl.verify-address=true");
		Cluster two = start("two", TestCertificates.RENEWED, "membership.ssl.peer-name=member.test", join(one));
		awaitEachOther(one, two);
		await("an answer").ignoreExceptions()
			.until(() -> one.memberlist()
				.ping(one.memberlist().gossipMember("two").orElseThrow())
				.join()
				.toNanos() > 0);
	}

	@Test
	@Tag("ci")
	void aBundleAloneKeepsAllTrafficOffUdp() throws Exception {
		Cluster one = start("one", TestCertificates.MEMBER, "membership.bind-port=" + Ports.reserve());
		try (DatagramSocket unused = new DatagramSocket(one.memberlist().localMember().address())) {
			Cluster two = start("two", TestCertificates.MEMBER, join(one));
			awaitEachOther(one, two);
			assertThat(unused.isBound()).isTrue();
			assertThat(one.memberlist().isEncrypted()).isTrue();
		}
	}

	@Test
	void aBundleWithPacketsOverUdpFailsStartup() {
		assertThatThrownBy(() -> start("one", TestCertificates.MEMBER, "membership.transport.packets=udp")).rootCause()
			.isInstanceOfSatisfying(ConfigException.class, (cause) -> {
				assertThat(cause.setting()).isEqualTo("transport.packets");
				assertThat(cause.problem()).isEqualTo("it is udp, but TLS cannot protect UDP packets.");
			});
	}

	@Test
	@Tag("ci")
	void aMeterShowsTheTimeUntilTheCertificateExpires() throws Exception {
		start("one", TestCertificates.MEMBER);
		X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
			.generateCertificate(TestCertificates.MEMBER.certificate());
		double seconds = this.applications.get("one")
			.getBean(MeterRegistry.class)
			.get("membership.certificate.expiry")
			.gauge()
			.value();
		assertThat(Instant.now().plusSeconds((long) seconds)).isCloseTo(certificate.getNotAfter().toInstant(),
				within(1, ChronoUnit.HOURS));
	}

	@ParameterizedTest
	@EnumSource(names = "MEMBER")
	@NullSource
	@Tag("slow")
	void membersThatSendPacketsOverTcpJoinWithAndWithoutTls(@Nullable TestCertificates certificate,
			CapturedOutput output) {
		Cluster one = start("one", certificate, "membership.transport.packets=tcp");
		Cluster two = start("two", certificate, "membership.transport.packets=tcp", join(one));
		awaitEachOther(one, two);
		Member other = one.memberlist().gossipMember("two").orElseThrow();
		// the first one may be slower than the time-out: it waits for two handshakes
		await("an answer").ignoreExceptions().until(() -> one.memberlist().ping(other).join().toNanos() > 0);
		await("a diagnosis without findings").until(() -> findings(two).isEmpty());
		assertThat(output).doesNotContain(" WARN ");
	}

	@Test
	@Tag("ci")
	void aMemberThatSendsPacketsOverUdpIsDiagnosedOnBothSides() {
		Cluster tcp = start("tcp", null, "membership.transport.packets=tcp");
		Cluster udp = start("udp", null, join(tcp), NO_WAIT);
		String remedy = "Set membership.transport.packets of all members to the same value.";
		await("the finding").until(() -> findings(tcp).stream().anyMatch((finding) -> finding.endsWith(remedy)));
		assertThat(findings(udp)).isNotEmpty();
		assertThat(tcp.allMembers()).hasSize(1);
	}

	@Test
	@Tag("ci")
	void aMemberWithoutTlsIsDiagnosedOnBothSides(CapturedOutput output) {
		Cluster secure = start("secure", TestCertificates.MEMBER);
		Cluster plain = start("plain", null, join(secure), NO_WAIT);
		await("the warning").until(() -> output.getOut()
			.contains("speaks no TLS, but this member requires it. Set membership.ssl.bundle"));
		assertThat(findings(plain)).contains("127.0.0.1:" + port(secure)
				+ " speaks TLS, but this member does not. Set membership.ssl.bundle of all members, or of none.");
		assertThat(findings(secure))
			.anyMatch((finding) -> finding.contains("speaks no TLS, but this member requires it"));
	}

	@Test
	@Tag("slow")
	void aCertificateOfAnotherAuthorityKeepsAMemberOutUntilItsBundleIsReloaded(CapturedOutput output) {
		Cluster one = start("one", TestCertificates.MEMBER);
		Cluster two = start("two", TestCertificates.OTHER_AUTHORITY, join(one), NO_WAIT,
				"membership.seeds.retry.initial-delay=100ms", "membership.seeds.retry.max-delay=1s",
				"spring.ssl.bundle.pem.members.reload-on-update=true",
				"spring.ssl.bundle.watch.file.quiet-period=100ms");
		await("the refusal").until(() -> output.getOut().contains("do not accept each other's certificates"));
		assertThat(two.allMembers()).hasSize(1);
		TestCertificates.MEMBER.writeTo(this.folder.resolve("two"));
		awaitEachOther(one, two);
		assertThat(output).contains("New connections to members use the reloaded SSL bundle members");
	}

	@ParameterizedTest
	@CsvSource({ "membership.ssl.bundle=typo, ssl.bundle, there is no SSL bundle 'typo'.",
			"membership.ssl.bundle=incomplete, ssl.bundle, the SSL bundle 'incomplete' has no certificate for this member.",
			"membership.ssl.peer-name=member.test, ssl.bundle, 'it is not set, but ssl.peer-name or "
					+ "ssl.verify-address needs it.'" })
	void aBundleThatCannotWorkFailsStartup(String property, String setting, String problem) {
		TestCertificates.MEMBER.writeTo(this.folder.resolve("one"));
		assertThatThrownBy(() -> start("one", null, property,
				"spring.ssl.bundle.pem.incomplete.truststore.certificate=" + this.folder.resolve("one/ca.pem").toUri()))
			.hasRootCauseInstanceOf(ConfigException.class)
			.rootCause()
			.satisfies((cause) -> {
				assertThat(((ConfigException) cause).setting()).isEqualTo(setting);
				assertThat(((ConfigException) cause).problem()).isEqualTo(problem);
			});
	}

	@ParameterizedTest
	@CsvSource({ "TLS_TYPO, TLSv1.3", "TLS_AES_128_GCM_SHA256, TLSv9", "TLS_AES_128_GCM_SHA256, TLSv1.2" })
	@Tag("ci")
	@Verifies("encryption-configured")
	void aBundleWhoseOptionsAllowNoHandshakeFailsStartup(String cipher, String protocol) {
		String options = "spring.ssl.bundle.pem.members.options.";
		assertThatThrownBy(() -> start("one", TestCertificates.MEMBER, options + "ciphers=" + cipher,
				options + "enabled-protocols=" + protocol))
			.rootCause()
			.isInstanceOf(ConfigException.class)
			.hasMessageContainingAll("ssl.bundle", "'members'", "options.ciphers");
	}

	@Test
	@Tag("ci")
	void anEmptyPeerNameFailsStartupUnlessItIsIntended() {
		String empty = "membership.ssl.peer-name=";
		assertThatThrownBy(() -> start("one", TestCertificates.MEMBER, empty)).hasStackTraceContaining("ssl.peer-name")
			.hasStackTraceContaining("it is set, but empty");
		// as with the defaults of the test starter
		assertThat(start("two", TestCertificates.MEMBER, empty, "membership.encryption.required=false").isActive())
			.isTrue();
	}

	private Cluster start(String name, @Nullable TestCertificates certificate, String... properties) {
		TestApplications member = this.applications;
		if (certificate != null) {
			String files = certificate.writeTo(this.folder.resolve(name)).toUri().toString();
			String bundle = "spring.ssl.bundle.pem.members.";
			member = member.withProperties("membership.ssl.bundle=members",
					bundle + "keystore.certificate=" + files + "cert.pem",
					bundle + "keystore.private-key=" + files + "key.pem",
					bundle + "truststore.certificate=" + files + "ca.pem");
		}
		return member.startAlone(name, properties).getBean(Cluster.class);
	}

	private static boolean reaches(Cluster from, Cluster to) {
		return from.join(List.of("127.0.0.1:" + port(to)), false).join().reached() > 0;
	}

	private static String join(Cluster cluster) {
		return "membership.join=127.0.0.1:" + port(cluster);
	}

	private static int port(Cluster cluster) {
		return cluster.memberlist().localMember().address().getPort();
	}

	private static void awaitEachOther(Cluster one, Cluster two) {
		await("both members").until(() -> one.allMembers().size() == 2 && two.allMembers().size() == 2);
	}

	private static List<String> findings(Cluster cluster) {
		return Eventually.result(cluster.memberlist().diagnose(), "the diagnosis")
			.findings()
			.stream()
			.map(Diagnosis.Finding::toString)
			.toList();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
