package io.membership.interop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.membership.internal.netty.NettyTransportFactory;
import io.membership.interop.MixedReturnScenario.Departure;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Members that go and return in clusters with real Serf agents. Plays the cases that once
 * failed; {@code -Dmembership.returns.all=true} plays all combinations, which takes an
 * hour.
 */
@RequiresProgram("serf")
@Tag("slow")
class ReturnInteropTests {

	private static final int PARALLEL = 8;

	private static final Duration OFTEN = Duration.ofSeconds(1);

	private static final Duration DEFAULT = Duration.ofSeconds(30);

	@TempDir
	private Path folder;

	@Test
	void everyMemberIsNotifiedOfOneDepartureAndOneReturn() throws Exception {
		try (NettyTransportFactory transports = new NettyTransportFactory()) {
			List<MixedReturnScenario> scenarios = Boolean.getBoolean("membership.returns.all") ? all(transports)
					: selected(transports);
			ExecutorService threads = Executors.newFixedThreadPool(PARALLEL);
			try {
				List<CompletableFuture<String>> results = scenarios.stream()
					.map((scenario) -> CompletableFuture.supplyAsync(() -> problemOf(scenario), threads))
					.toList();
				assertThat(results).extracting(CompletableFuture::join)
					.filteredOn((problem) -> !problem.isEmpty())
					.isEmpty();
			}
			finally {
				threads.shutdownNow();
			}
		}
	}

	private static String problemOf(MixedReturnScenario scenario) {
		try (scenario) {
			scenario.play();
			return "";
		}
		catch (RuntimeException | AssertionError ex) {
			return scenario + ": " + ex;
		}
	}

	private List<MixedReturnScenario> selected(NettyTransportFactory transports) throws IOException {
		return List.of(scenario(Departure.LEAVE, 0, true, true, OFTEN, transports),
				scenario(Departure.LEAVE, 1, true, false, OFTEN, transports),
				scenario(Departure.LEAVE, 1, false, true, OFTEN, transports),
				scenario(Departure.KILL, 15, true, true, OFTEN, transports),
				scenario(Departure.KILL, 0, true, false, DEFAULT, transports),
				scenario(Departure.KILL_AND_FORCED_LEAVE, 5, false, true, OFTEN, transports),
				scenario(Departure.KILL_AND_FORCED_LEAVE, 5, false, false, DEFAULT, transports),
				scenario(Departure.PARTITION_AND_FORCED_LEAVE, 15, false, false, DEFAULT, transports));
	}

	private List<MixedReturnScenario> all(NettyTransportFactory transports) throws IOException {
		List<MixedReturnScenario> all = new ArrayList<>();
		for (Duration pushPull : List.of(OFTEN, DEFAULT)) {
			for (int seconds : new int[] { 0, 1, 5, 15, 40 }) {
				for (Departure departure : Departure.values()) {
					all.add(scenario(departure, seconds, false, false, pushPull, transports));
					if (departure != Departure.PARTITION_AND_FORCED_LEAVE) {
						all.add(scenario(departure, seconds, true, false, pushPull, transports));
						all.add(scenario(departure, seconds, false, true, pushPull, transports));
						all.add(scenario(departure, seconds, true, true, pushPull, transports));
					}
				}
			}
		}
		return all;
	}

	private MixedReturnScenario scenario(Departure departure, int seconds, boolean moves, boolean agent,
			Duration pushPull, NettyTransportFactory transports) throws IOException {
		return new MixedReturnScenario(departure, Duration.ofSeconds(seconds), moves, agent, pushPull,
				Files.createTempDirectory(this.folder, "scenario"), transports);
	}

}
