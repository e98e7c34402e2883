package io.membership.gossip;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Several processes end at the same time, and the others learn of it soon. */
@Tag("ci")
class SimultaneousCrashTests {

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.gossip.internal.probe.SuspicionPolicy", Level.WARN);

	/** Members, crashes among them, and the seconds until every survivor knows. */
	@ParameterizedTest
	@CsvSource({ "3, 1, 7", "6, 1, 10", "6, 3, 8", "5, 4, 8", "8, 4, 10", "20, 10, 12" })
	void everySurvivorLearnsOfEveryCrashSoon(int size, int crashes, int seconds) {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = Memberlists.cluster(seed);
			List<SimulatedMember> members = cluster.form(size);
			cluster.advance(Duration.ofMillis(5000 + 47 * seed));
			members.subList(size - crashes, size).forEach(SimulatedMember::crash);
			cluster.await("the survivors agree", cluster::agreed, Duration.ofSeconds(seconds));
			assertThat(localFaultWarnings()).isZero();
		}
	}

	@Test
	void hostsThatVanishTogetherAreDetectedWithoutTheirAnswer() {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = Memberlists.cluster(seed);
			List<SimulatedMember> members = cluster.form(6);
			cluster.simulation().network().refuseConnections(false);
			members.subList(3, 6).forEach(SimulatedMember::crash);
			cluster.await("the survivors agree", cluster::agreed, Duration.ofSeconds(40));
			assertThat(localFaultWarnings()).isZero();
		}
	}

	private long localFaultWarnings() {
		return this.log.messages().stream().filter((line) -> line.startsWith("Several members do not respond")).count();
	}

}
