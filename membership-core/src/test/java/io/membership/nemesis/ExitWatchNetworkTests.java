package io.membership.nemesis;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.PacketProtocol;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Real kernels, firewalls and proxies: only a process exit gives the fast verdict. */
@RequiresVirtualNetwork
@Tag("slow")
class ExitWatchNetworkTests {

	private static final Duration FAST = Duration.ofMillis(400);

	/** Just below the shortest suspicion timeout. */
	private static final Duration OUTAGE = Duration.ofMillis(3500);

	/** Long enough for a suspicion to expire, and for watches to be reopened. */
	private static final Duration AFTERMATH = Duration.ofSeconds(7);

	private static final String CHAINS = "add table inet test; add chain inet test in { type filter hook input priority 0; }; "
			+ "add chain inet test out { type filter hook output priority 0; }; ";

	private final VirtualNetwork network = new VirtualNetwork();

	private final List<VirtualHost> hosts = List.of(host(0), host(1), host(2));

	private final VirtualHost victimHost = this.hosts.get(2);

	private final List<TestProcess> observers = new ArrayList<>();

	private int logs;

	@TempDir
	Path folder;

	@AfterEach
	void removeNetwork() {
		this.network.close();
	}

	@ParameterizedTest
	@EnumSource(PacketProtocol.class)
	void aFirewallThatRejectsAndResetsForAFewSecondsCausesNoFailure(PacketProtocol packets) {
		TestProcess victim = form(packets, 7946);
		// the second round also resets the idle connections, which see no segment
		// otherwise
		for (String reset : List.of("", "ss -K -t state established; ")) {
			this.victimHost.run("sh", "-c",
					"nft '" + CHAINS + "add rule inet test in meta l4proto tcp reject with tcp reset; "
							+ "add rule inet test in meta l4proto udp reject'; " + reset + "sleep "
							+ OUTAGE.toMillis() / 1000.0 + "; nft delete table inet test");
			pass(AFTERMATH);
		}
		assertNoFailure(victim);
		killAndExpectTheFastVerdict(victim);
	}

	@Test
	void aSidecarThatRestartsCausesNoFailureAndHidesAnExit() throws IOException {
		TestProcess sidecar = java(this.victimHost, Sidecar.class);
		TestProcess successor = java(this.victimHost, Sidecar.class);
		listen(sidecar);
		TestProcess victim = form(PacketProtocol.TCP, 7947);
		sidecar.kill();
		pass(OUTAGE);
		listen(successor);
		pass(AFTERMATH);
		assertNoFailure(victim);
		long killed = System.currentTimeMillis();
		victim.kill();
		assertThat(delayUntil("FAILED m2", killed)).as("unconfirmed, by suspicion").isGreaterThan(OUTAGE);
	}

	@Test
	void aCrashLoopIsDetectedQuicklyWithAGermanLocaleBehindNatAndWithASecondAddress() {
		assumeTrue(ProgramResult
			.of("localedef", "-i", "de_DE", "-f", "UTF-8", this.folder.resolve("de_DE.UTF-8").toString())
			.isSuccess(), "the locale cannot be generated");
		for (int i = 0; i < this.hosts.size(); i++) {
			String second = "10.20.31." + (101 + i);
			this.hosts.get(i)
				.setEnvironmentVariable("LOCPATH", this.folder.toString())
				.setEnvironmentVariable("LC_ALL", "de_DE.UTF-8")
				.setEnvironmentVariable("LANGUAGE", "de")
				.ip("address", "add", second + "/24", "dev", "eth0")
				.run("nft", "add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; "
						+ "add rule ip nat out oifname eth0 snat to " + second + " random");
		}
		killAndExpectTheFastVerdict(form(PacketProtocol.UDP, 7946));
		for (int run = 0; run < 3; run++) {
			killAndExpectTheFastVerdict(startVictim(PacketProtocol.UDP, 7946));
		}
	}

	@Test
	void packetConnectionsThatAFirewallForgetsAreReplacedWithinSeconds() {
		TestProcess victim = form(PacketProtocol.TCP, 7946);
		StringBuilder rules = new StringBuilder(CHAINS);
		for (String chain : List.of("in", "out")) {
			rules.append("add rule inet test " + chain + " tcp flags & (syn | ack) == syn ct mark set 1; ");
			rules.append("add rule inet test " + chain + " meta l4proto tcp ct mark != 1 drop; ");
		}
		this.victimHost.run("nft", rules.toString());
		assertThat(delayUntil("PONG m2", System.currentTimeMillis() + 100))
			.isLessThan(LoadScaledTimeout.of(Duration.ofSeconds(7)));
		assertNoFailure(victim);
		assertThat(victim.log()).contains("stopped receiving on an open connection").doesNotContain("UDP");
		assertThat(this.observers).allSatisfy((observer) -> assertThat(observer.log()).doesNotContain("UDP"));
	}

	private VirtualHost host(int index) {
		return this.network.addHost("m" + index).connect("eth0", "lan", address(index) + "/24");
	}

	private static String address(int index) {
		return "10.20.31." + (index + 1);
	}

	/** Starts three members and returns the last one. */
	private TestProcess form(PacketProtocol packets, int victimPort) {
		for (int i = 0; i < 2; i++) {
			TestProcess observer = start(i, packets, 7946);
			this.observers.add(observer);
			Eventually.await("the seed answers").until(() -> observer.log().contains("PONG m0"));
		}
		return startVictim(packets, victimPort);
	}

	private TestProcess startVictim(PacketProtocol packets, int port) {
		long started = System.currentTimeMillis();
		TestProcess victim = start(2, packets, port);
		delayUntil("PONG m2", started);
		pass(LoadScaledTimeout.of(Duration.ofSeconds(1)));
		return victim;
	}

	private TestProcess start(int index, PacketProtocol packets, int port) {
		return java(this.hosts.get(index), PingingMember.class, "m" + index, packets.name(), address(index),
				String.valueOf(port), address(0) + ":7946");
	}

	private TestProcess java(VirtualHost host, Class<?> main, String... arguments) {
		List<String> command = JavaCommand.of("-Xmx48m", "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), main.getName());
		command.addAll(List.of(arguments));
		return host.start(this.folder.resolve(++this.logs + ".log"), command);
	}

	private static void listen(TestProcess sidecar) throws IOException {
		Writer input = sidecar.input();
		input.write('\n');
		input.flush();
	}

	private void assertNoFailure(TestProcess victim) {
		assertThat(victim.log()).doesNotContain("FAILED");
		assertThat(this.observers).allSatisfy((observer) -> assertThat(observer.log()).doesNotContain("FAILED"));
	}

	private void killAndExpectTheFastVerdict(TestProcess victim) {
		long killed = System.currentTimeMillis();
		victim.kill();
		assertThat(delayUntil("FAILED m2 confirmed", killed)).isLessThan(LoadScaledTimeout.of(FAST));
	}

	/** Returns how long after a time the slowest observer has printed a text. */
	private Duration delayUntil(String text, long since) {
		Pattern line = Pattern.compile(text + " at (\\d+)\n");
		long latest = since;
		for (TestProcess observer : this.observers) {
			Eventually.await(observer + " prints " + text).until(() -> firstTime(observer, line, since) > 0);
			latest = Math.max(latest, firstTime(observer, line, since));
		}
		return Duration.ofMillis(latest - since);
	}

	private static long firstTime(TestProcess observer, Pattern line, long since) {
		return line.matcher(observer.log())
			.results()
			.mapToLong((match) -> Long.parseLong(match.group(1)))
			.filter((time) -> time >= since)
			.findFirst()
			.orElse(0);
	}

	private static void pass(Duration time) {
		long start = System.nanoTime();
		Eventually.await("time has passed").until(() -> System.nanoTime() - start >= time.toNanos());
	}

}
