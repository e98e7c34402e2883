package io.membership.workload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.membership.testing.JavaCommand;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two applications among real Serf agents, which relay most of their gossip and
 * strip the protocol extensions from it. For a full run, add
 * {@code -Dagents.pauses=30 -Dagents.joins=10}. The reports are in
 * {@code target/among-agents}.
 */
@Tag("slow")
@RequiresVirtualNetwork
@RequiresProgram("serf")
class AmongAgentsTests {

	private static final int AGENTS = 30;

	private static final int PAUSES = Integer.getInteger("agents.pauses", 3);

	private static final int JOINS = Integer.getInteger("agents.joins", 2);

	/** With much more time, a push/pull between the two could hide a fault. */
	private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(20);

	private static final Pattern JOB_RUN = Pattern.compile("Job ran in second \\d+");

	private static final String AGENTS_ADDRESS = "192.0.2.1";

	private static final String FIRST_ADDRESS = "192.0.2.2";

	private static final String SECOND_ADDRESS = "192.0.2.3";

	private static final String SEED = AGENTS_ADDRESS + ":8000";

	private final VirtualNetwork network = new VirtualNetwork();

	private final List<Application> applications = new ArrayList<>();

	private Path folder;

	private Application first;

	private VirtualHost secondHost;

	@BeforeEach
	void startAgentsAndFirstApplication() throws IOException {
		this.folder = TestProcess.newLogFolder("among-agents");
		Files.writeString(this.folder.resolve("price"), "0");
		VirtualHost host = addHost("agents", AGENTS_ADDRESS);
		for (int i = 0; i < AGENTS; i++) {
			TestProcess agent = host.start(this.folder.resolve("agent-" + i + ".log"),
					List.of("serf", "agent", "-node=agent-" + i, "-bind=" + AGENTS_ADDRESS + ":" + (8000 + i),
							"-rpc-addr=127.0.0.1:" + (9000 + i), "-join=" + SEED));
			awaitLog(agent, "Join completed");
		}
		this.first = startApplication("first", addHost("first", FIRST_ADDRESS), FIRST_ADDRESS);
		this.secondHost = addHost("second", SECOND_ADDRESS);
		this.first.awaitStarted();
	}

	/** A job may be repeated when its owner changes, so that is only reported. */
	@AfterEach
	void stopAndReportJobRuns() throws IOException {
		this.network.close();
		List<String> runs = this.applications.stream()
			.flatMap((application) -> JOB_RUN.matcher(application.process().log()).results())
			.map(MatchResult::group)
			.toList();
		long repeated = runs.size() - runs.stream().distinct().count();
		report(repeated + " of " + runs.size() + " job runs were in the same second as an earlier one");
	}

	@Test
	void aPauseLeavesNoStaleEntryAndNoUnreportedLoss() throws Exception {
		Application second = startApplication("second", this.secondHost, SECOND_ADDRESS);
		second.awaitStarted();
		int suspicions = 0;
		for (int round = 1; round <= PAUSES; round++) {
			// They take turns, so that the owner of the job is paused too.
			Application paused = (round % 2 == 0) ? this.first : second;
			Application sender = (round % 2 == 0) ? second : this.first;
			int beforePause = paused.process().log().length();
			paused.process().signal("-STOP");
			Thread.sleep(3000);
			paused.process().signal("-CONT");
			// A suspected member clears its cache, which would hide a missed eviction.
			Thread.sleep(2500);
			String log = paused.process().log();
			if (log.substring(beforePause).contains("this member was suspected")) {
				suspicions++;
			}
			sender.setPriceOnceListed(paused, round);
			paused.awaitPrice(round, log.length());
		}
		report(suspicions + " of " + PAUSES + " pauses led to a suspicion");
	}

	@Test
	@RequiresProgram("nft")
	void aJoinWithEarlyPacketLossLeavesNoStaleEntryAndNoUnreportedLoss() throws Exception {
		for (int round = 1; round <= JOINS; round++) {
			dropPacketsFrom(FIRST_ADDRESS, this.secondHost);
			dropPacketsFrom(SECOND_ADDRESS, this.first.host());
			Application newcomer = startApplication("newcomer-" + round, this.secondHost, SECOND_ADDRESS);
			this.first.setPriceOnceListed(newcomer, round);
			Thread.sleep(2000);
			this.secondHost.run("nft", "delete table ip loss");
			this.first.host().run("nft", "delete table ip loss");
			newcomer.awaitStarted();
			newcomer.awaitPrice(round, 0);
			// The job needs time to move if the newcomer is its new owner.
			Thread.sleep(3000);
			newcomer.process().terminate();
			newcomer.process().awaitExit();
		}
	}

	private void report(String line) throws IOException {
		Files.write(this.folder.resolve("report.txt"), List.of(line), StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	private VirtualHost addHost(String name, String address) {
		return this.network.addHost(name).connect("eth0", "lan", address + "/24");
	}

	private Application startApplication(String name, VirtualHost host, String address) {
		List<String> command = JavaCommand.ofApplication();
		command.addAll(List.of(PriceApplication.class.getName(), "--spring.main.web-application-type=none",
				"--spring.application.name=shop", "--spring.task.scheduling.pool.size=2",
				"--membership.node-name=" + name, "--membership.encryption.required=false",
				"--membership.bind-address=" + address, "--membership.join=" + SEED,
				"--membership.services.enabled=false", "--membership.remote-events.caches=prices",
				"--test.database=" + this.folder.resolve("price")));
		Application application = new Application(name, host, host.start(this.folder.resolve(name + ".log"), command));
		this.applications.add(application);
		return application;
	}

	/** Drops them on arrival, because a sender would notice an output filter. */
	private static void dropPacketsFrom(String address, VirtualHost receiver) {
		receiver.run("nft", "add table ip loss; add chain ip loss in { type filter hook input priority 0; }; "
				+ "add rule ip loss in ip saddr " + address + " ip protocol udp drop");
	}

	private static void awaitLog(TestProcess process, String text) {
		await(text + " in the log of " + process).until(() -> process.log().contains(text));
	}

	private record Application(String name, VirtualHost host, TestProcess process) {

		void awaitStarted() {
			awaitLog(this.process, "Started PriceApplication");
		}

		void setPriceOnceListed(Application receiver, int price) throws IOException {
			this.process.input().append(receiver.name() + " " + price + "\n").flush();
			awaitLog(this.process, "Published [" + price + "]");
		}

		void awaitPrice(int price, int logOffset) {
			await("price " + price + " on " + this.name).atMost(DELIVERY_TIMEOUT)
				.untilAsserted(
						() -> assertThat(this.process.log().substring(logOffset)).contains("Loaded [" + price + "]")
							.containsAnyOf("Received [" + price + "]", "Loss reported"));
		}

	}

}
