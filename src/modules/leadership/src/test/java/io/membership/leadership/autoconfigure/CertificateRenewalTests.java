package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

import io.membership.leadership.internal.session.SessionKeeper;
import io.membership.testing.ProgramResult;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.TestApplications.joiningAll;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class CertificateRenewalTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(ReportsApplication.class);

	@TempDir
	Path directory;

	@Test
	void aVoterUsesARenewedCertificateAndAuthorityWithoutARestart(CapturedOutput output) throws IOException {
		Path old = store("old", 2);
		Path renewed = store("renewed", 30);
		Path mounted = Files.copy(old, Files.createDirectory(this.directory.resolve("mount")).resolve("tls.p12"));
		Gauge expiry = start("voter", mounted).getBean(MeterRegistry.class)
			.get("membership.leadership.certificate.expiry")
			.gauge();
		assertThat(Duration.ofSeconds((long) expiry.value()).toDays()).isOne();
		await("a leader").until(() -> ReportsApplication.token(this.applications) > 0);
		Files.copy(renewed, mounted, StandardCopyOption.REPLACE_EXISTING);
		await("the reload").until(() -> output.getAll().contains("Reloaded the certificates for connections"));
		assertThat(Duration.ofSeconds((long) expiry.value()).toDays()).isEqualTo(29);
		SessionKeeper sessions = start("new", renewed).getBean(SessionKeeper.class);
		await("a lock").ignoreExceptionsInstanceOf(IOException.class).until(() -> sessions.tryLock("free").isPresent());
		ConfigurableApplicationContext outdated = start("outdated", old);
		await("the problem").untilAsserted(
				() -> assertThat(ReportsApplication.health(outdated).getDetails().toString()).contains("certificates"));
	}

	private ConfigurableApplicationContext start(String name, Path store) {
		String bundle = "spring.ssl.bundle.jks.cluster.";
		return this.applications.withProperties(ReportsApplication.properties(this.directory))
			.start(name, joiningAll(this.applications.running()), "membership.leadership.voters=voter",
					"membership.leadership.bind-address=127.0.0.1", "membership.leadership.ssl.bundle=cluster",
					"spring.ssl.bundle.watch.file.quiet-period=200ms", bundle + "reload-on-update=true",
					bundle + "keystore.location=file:" + store, bundle + "keystore.password=secret",
					bundle + "truststore.location=file:" + store, bundle + "truststore.password=secret");
	}

	private Path store(String name, int days) {
		Path file = this.directory.resolve(name + ".p12");
		ProgramResult made = ProgramResult.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-alias", name, "-keyalg", "EC", "-dname", "CN=" + name, "-validity",
				String.valueOf(days), "-storetype", "PKCS12", "-keystore", file.toString(), "-storepass", "secret");
		assertThat(made.isSuccess()).as(made.output()).isTrue();
		return file;
	}

}
