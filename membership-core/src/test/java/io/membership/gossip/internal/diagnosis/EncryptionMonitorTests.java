package io.membership.gossip.internal.diagnosis;

import java.time.Duration;

import ch.qos.logback.classic.Level;
import io.membership.gossip.Memberlists;
import io.membership.gossip.TrafficTests;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class EncryptionMonitorTests {

	@ParameterizedTest
	@CsvSource({ "true, true, 0", "false, true, 2", "false, false, 2", "true, false, 2" })
	@Verifies("security-key-warnings")
	void anUnfinishedTransitionToEncryptionIsLoggedEveryHour(boolean incoming, boolean outgoing, int warnings) {
		SimulatedCluster cluster = Memberlists.cluster(1, Memberlists::quiet);
		cluster.startMemberlist("a",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(1))
					.withVerifyIncoming(incoming)
					.withVerifyOutgoing(outgoing)));
		try (RecordedLog log = new RecordedLog(EncryptionMonitor.class.getName())) {
			cluster.advance(Duration.ofMinutes(121));
			assertThat(log.messagesAt(Level.WARN)).hasSize(warnings)
				.allMatch((line) -> line.startsWith("Plaintext is still"));
		}
	}

}
