package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.Ports;
import io.membership.testing.ProgramResult;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures a large cluster with TLS and the default timing in several JVMs. Requires
 * Linux, for its loopback addresses. The logs and the report are in
 * {@code target/tls-scale-*}.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "membership.tls.members", matches = "\\d+")
class TlsScaleTests {

	/** The member that crashes has an additional JVM. */
	private static final int JVMS = 5;

	private final int size = Integer.getInteger("membership.tls.members", 0);

	private final List<TestProcess> processes = new ArrayList<>();

	private final Instant start = Instant.now();

	private Path folder;

	private String crashed = "";

	@AfterEach
	void stopProcesses() {
		this.processes.forEach(TestProcess::close);
	}

	@Test
	@Timeout(3600)
	void noHealthyMemberFailsThroughAStartARenewalACrashAndTheExpiryOfTheOldCertificates() throws IOException {
		this.folder = Files.createTempDirectory(Path.of("target"), "tls-scale-");
		createCertificate("authority", "-ext", "bc:c");
		createCertificate("old", "-signer", "authority", "-validity", "30");
		createCertificate("renewed", "-signer", "authority", "-validity", "60");
		startProcesses();
		startMembers();

		askAll("renew");
		observeUntil(Instant.now().plusSeconds(30));
		reportPhase("renewed");

		this.crashed = "member-" + (this.size - 1);
		try (TestProcess victim = this.processes.remove(JVMS)) {
			victim.kill();
		}
		awaitAgreement("detected " + this.crashed);
		reportPhase("crash detected");

		Instant expiry = Instant.now().plusSeconds(Integer.getInteger("membership.tls.expiry", 300));
		askAll("expire " + expiry);
		observeUntil(expiry);
		reportPhase("before the expiry");
		observeUntil(expiry.plusSeconds(30));
		awaitAgreement("alive " + (this.size - 1));
		reportPhase("after the expiry");
		assertThat(askAll("failed")).containsOnly(this.crashed);
	}

	private void startProcesses() {
		List<String> command = JavaCommand.of("-Xms1g", "-Xmx1g", "-cp", System.getProperty("java.class.path"),
				TlsMembersProgram.class.getName(), keyStore(), Integer.toString(Ports.reserve()));
		for (int i = 0; i <= JVMS; i++) {
			this.processes.add(TestProcess.startInteractive("jvm-" + i, this.folder.resolve(i + ".log"), command));
		}
	}

	private void startMembers() throws IOException {
		for (int count = 1; count <= this.size; count++) {
			askProcess(this.processes.get((count < this.size) ? count % JVMS : JVMS), "start " + (count - 1));
			awaitAgreement("alive " + count);
			if (count % 25 == 0) {
				reportPhase(count + " members");
			}
		}
		observeUntil(Instant.now().plusSeconds(30));
		reportPhase("started");
	}

	private void observeUntil(Instant end) {
		awaitWithoutFalseFailure(end.toString(), () -> Instant.now().isAfter(end));
	}

	private void awaitAgreement(String question) {
		awaitWithoutFalseFailure(question, () -> askAll(question).stream().allMatch("true"::equals));
	}

	private void awaitWithoutFalseFailure(String what, Callable<Boolean> condition) {
		Eventually.await(what).atMost(Duration.ofMinutes(30)).pollInterval(Duration.ofMillis(250)).until(() -> {
			assertThat(askAll("failed")).as("failed members before %s", what).isSubsetOf("", this.crashed);
			return condition.call();
		});
	}

	/** The totals cover the JVMs that do not crash. Each handshake has two engines. */
	private void reportPhase(String phase) throws IOException {
		long engines = 0;
		Duration cpu = Duration.ZERO;
		for (TestProcess process : this.processes.subList(0, JVMS)) {
			engines += Long.parseLong(askProcess(process, "engines"));
			cpu = cpu.plus(ProcessHandle.of(process.pid()).orElseThrow().info().totalCpuDuration().orElseThrow());
		}
		Files.writeString(this.folder.resolve("report.txt"),
				"%s: %d s, %d handshakes, %d s of CPU, load average %.1f on %d cores%n".formatted(phase,
						Duration.between(this.start, Instant.now()).toSeconds(), engines / 2, cpu.toSeconds(),
						ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
						Runtime.getRuntime().availableProcessors()),
				StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	private List<String> askAll(String command) {
		return this.processes.stream().map((process) -> askProcess(process, command)).toList();
	}

	private static String askProcess(TestProcess process, String command) {
		try {
			process.input().append(command).append('\n').flush();
			String answer = process.output().readLine();
			assertThat(answer).as(process::describeLog).isNotNull();
			return answer;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void createCertificate(String alias, String... options) {
		List<String> command = new ArrayList<>(List.of(Path.of(JavaCommand.JAVA).resolveSibling("keytool").toString(),
				"-genkeypair", "-alias", alias, "-keyalg", "RSA", "-keysize", "2048", "-dname", "CN=" + alias,
				"-keystore", keyStore(), "-storepass", TlsMembersProgram.PASSWORD));
		command.addAll(List.of(options));
		ProgramResult result = ProgramResult.of(command.toArray(String[]::new));
		assertThat(result.isSuccess()).as(result.output()).isTrue();
	}

	private String keyStore() {
		return this.folder.resolve("keys.p12").toAbsolutePath().toString();
	}

}
