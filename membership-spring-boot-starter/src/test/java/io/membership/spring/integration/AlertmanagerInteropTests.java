package io.membership.spring.integration;

import java.nio.file.Path;

import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.MessageType;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application and a Prometheus Alertmanager in one cluster, whose packets travel by
 * TCP with mutual TLS.
 */
@RequiresProgram("prometheus-alertmanager")
class AlertmanagerInteropTests {

	@TempDir
	private Path folder;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	private InternalMemberlist member;

	private Alertmanager alertmanager;

	@BeforeEach
	void start() {
		String files = TestCertificates.MEMBER.writeTo(this.folder.resolve("member")).toUri().toString();
		String bundle = "spring.ssl.bundle.pem.members.";
		ConfigurableApplicationContext application = this.applications.start("application",
				"membership.protocol=memberlist", "membership.ssl.bundle=members",
				bundle + "keystore.certificate=" + files + "cert.pem",
				bundle + "keystore.private-key=" + files + "key.pem",
				bundle + "truststore.certificate=" + files + "ca.pem");
		this.member = InternalMemberlist.of(application.getBean(Memberlist.class));
		this.alertmanager = new Alertmanager(this.folder, address());
		this.alertmanager.start();
		await("both to see each other").until(() -> this.member.gossipMembers().size() == 2
				&& this.alertmanager.peers().contains(address()) && this.alertmanager.peers().size() == 2);
	}

	@AfterEach
	void stop() {
		this.alertmanager.close();
	}

	@Test
	void packetsFlowInBothDirectionsAndACrashOfAlertmanagerIsNoticed() {
		Member other = this.member.gossipMembers()
			.stream()
			.filter((each) -> !each.name().equals("application"))
			.findFirst()
			.orElseThrow();
		assertThat(other.address()).hasToString("/" + this.alertmanager.address());
		await("an answer").ignoreExceptions().until(() -> this.member.ping(other).join().toNanos() > 0);
		this.alertmanager.kill();
		await("the failure").until(() -> this.member.gossipMembers().size() == 1);
	}

	@Test
	void alertmanagerProbesTheApplicationAndNoticesItsCrash() {
		long probes = this.member.metrics().messagesReceived(MessageType.PING);
		await("probes of Alertmanager")
			.until(() -> this.member.metrics().messagesReceived(MessageType.PING) > probes + 3);
		assertThat(this.alertmanager.peers()).hasSize(2);
		this.member.close();
		await("the failure").until(() -> this.alertmanager.peers().size() == 1);
	}

	private String address() {
		return "127.0.0.1:" + this.member.localMember().address().getPort();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
