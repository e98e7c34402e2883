package io.membership.spring.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.BlockableDisk;
import io.membership.testing.JavaCommand;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.ProcessorQuota;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.Supervisor;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A fault of the network or of a host must not make a {@link Supervisor} kill
 * applications, which would turn it into an outage. The supervisor reaches the
 * applications by a network of its own. {@code -Dstorm.rounds=600} makes it watch each
 * fault for ten minutes.
 */
@RequiresVirtualNetwork
@Tag("slow")
class RestartStormTests {

	private static final int ROUNDS = Integer.getInteger("storm.rounds", 6);

	private static final String HEALTH = "/actuator/health/";

	@TempDir
	private Path folder;

	private VirtualNetwork network;

	/** Has the snapshots of all applications. */
	private BlockableDisk disk;

	private final List<VirtualHost> hosts = new ArrayList<>();

	private final List<TestProcess> applications = new ArrayList<>();

	@BeforeEach
	void startApplications() {
		this.disk = new BlockableDisk(this.folder);
		this.network = new VirtualNetwork();
		for (int i = 1; i <= 3; i++) {
			VirtualHost host = this.network.addHost("app" + i)
				.connect("eth0", "lan", "10.20.30." + i + "/24")
				.connect("eth1", "management", "10.20.40." + i + "/24");
			this.hosts.add(host);
			List<String> command = JavaCommand.ofApplication();
			command.addAll(List.of("-D" + GuardedApplication.EXPECTED + "=3", GuardedApplication.class.getName(),
					"--spring.main.banner-mode=off", "--spring.application.name=demo",
					"--management.endpoint.health.probes.enabled=true",
					"--management.endpoint.health.group.naive.include=allMembers",
					"--membership.encryption.required=false", "--membership.bind-address=10.20.30." + i,
					"--membership.snapshot.path=" + snapshot(i), "--membership.join=10.20.30.1,10.20.30.2,10.20.30.3"));
			this.applications.add(host.start(this.folder.resolve(host + ".log"), command));
		}
		eventually(() -> assertThat(this.applications).allSatisfy(
				(each) -> assertThat(each.log()).as(each::describeLog).contains(" Started GuardedApplication in ")));
	}

	@AfterEach
	void removeNetwork() {
		this.disk.unblock();
		this.network.close();
		this.disk.close();
	}

	@Test
	void onlyANaiveIndicatorMakesTheSupervisorKillApplications() {
		TestProcess supervisor = startSupervisor();
		awaitRounds(supervisor, 3);
		eventually(() -> assertThat(lastRound(supervisor)).as(supervisor::describeLog).doesNotContain("fails"));
		int before = supervisor.log().length();
		this.hosts.forEach((host) -> host.ip("link", "set", "eth0", "down"));
		awaitRounds(supervisor, ROUNDS);
		eventually(() -> assertThat(supervisor.log().substring(before)).contains(
				Supervisor.KILL_LINE_PREFIX + health(1, "naive"), Supervisor.KILL_LINE_PREFIX + health(2, "naive"),
				Supervisor.KILL_LINE_PREFIX + health(3, "naive")));
		this.hosts.forEach((host) -> host.ip("link", "set", "eth0", "up"));
		eventually(() -> assertThat(lastRound(supervisor)).as(supervisor::describeLog).doesNotContain("fails"));
		requireThatAllAreLeftAlone(supervisor);
		try (ProcessorQuota quota = new ProcessorQuota(Duration.ofMillis(50))) {
			quota.add(this.applications.get(0));
			quota.startBusyLoop(this.hosts.get(0));
			awaitRounds(supervisor, ROUNDS);
		}
		requireThatAllAreLeftAlone(supervisor);
		blockDisk(supervisor);
		requireThatAllAreLeftAlone(supervisor);
	}

	/** One application vanishes meanwhile, which the others want to write down. */
	private void blockDisk(TestProcess supervisor) {
		this.disk.block();
		String before = contentOf(snapshot(1));
		this.hosts.get(2).ip("link", "set", "eth0", "down");
		eventually(() -> assertThat(lastRound(supervisor)).contains(health(1, "naive") + " fails"));
		awaitRounds(supervisor, ROUNDS);
		assertThat(contentOf(snapshot(1))).isEqualTo(before);
		this.disk.unblock();
		eventually(() -> assertThat(contentOf(snapshot(1))).isNotEqualTo(before));
	}

	private Path snapshot(int application) {
		return this.disk.folder().resolve("snapshot" + application);
	}

	private static String contentOf(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void requireThatAllAreLeftAlone(TestProcess supervisor) {
		for (int i = 1; i <= 3; i++) {
			assertThat(supervisor.log()).doesNotContain(Supervisor.KILL_LINE_PREFIX + health(i, "liveness"),
					Supervisor.KILL_LINE_PREFIX + health(i, "readiness"));
		}
	}

	private TestProcess startSupervisor() {
		List<String> command = JavaCommand.of("-Xmx48m", "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), Supervisor.class.getName(),
				Long.toString(LoadScaledTimeout.of(Duration.ofSeconds(1)).toMillis()));
		for (int i = 1; i <= 3; i++) {
			command.addAll(List.of(health(i, "liveness"), health(i, "readiness"), health(i, "naive")));
		}
		return this.network.addHost("supervisor")
			.connect("eth0", "management", "10.20.40.9/24")
			.start(this.folder.resolve("supervisor.log"), command);
	}

	private static String health(int application, String group) {
		return "http://10.20.40." + application + ":8080" + HEALTH + group;
	}

	private static void awaitRounds(TestProcess supervisor, int more) {
		long goal = rounds(supervisor) + more;
		for (long next = rounds(supervisor) + 1; next <= goal; next++) {
			long round = next;
			eventually(() -> assertThat(rounds(supervisor)).isGreaterThanOrEqualTo(round));
		}
	}

	private static long rounds(TestProcess supervisor) {
		return supervisor.log().lines().filter((line) -> line.startsWith(Supervisor.ROUND_LINE_PREFIX)).count();
	}

	/** Returns what the supervisor has found in its last complete round. */
	private static String lastRound(TestProcess supervisor) {
		String[] rounds = supervisor.log().split(Supervisor.ROUND_LINE_PREFIX);
		return (rounds.length < 2) ? "fails: nothing yet" : rounds[rounds.length - 2];
	}

}
