package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.Keyring;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what two instances log if they start as in the Getting started guide. */
class FirstStartLogTests {

	private final SimulatedCluster cluster = Memberlists.cluster(19);

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.gossip", Level.INFO);

	@Test
	void membersThatStartTogetherSayThatTheyStartOneCluster() {
		start(7946, "shop", 16);
		start(7956, "shop", 16);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messages())
			.anyMatch((line) -> line.endsWith("so it starts a cluster with 1 other member(s)"))
			.noneMatch((line) -> line.contains("first of its cluster"));
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "shop, 32, 0, uses another encryption key", "shpo, 16, 0, belongs to a cluster of another name",
			"shop, 32, 3, uses another encryption key", "shpo, 16, 3, belongs to a cluster of another name" })
	void aMismatchHasOneDiagnosis(String clusterName, int keyLength, int delay, String problem) {
		SimulatedMember first = start(7946, "shop", 16);
		this.cluster.advance(Duration.ofSeconds(delay));
		SimulatedMember second = start(7956, clusterName, keyLength);
		this.cluster.advance(Duration.ofSeconds(40));
		// An established member knows the newcomer only by its host, which proves less.
		for (SimulatedMember member : (delay == 0) ? List.of(first, second) : List.of(second)) {
			assertThat(this.cluster.await(member.memberlist().diagnose()).findings())
				.extracting(Diagnosis.Finding::problem)
				.containsExactly("127.0.0.1:" + ((member == first) ? 7956 : 7946) + " " + problem + ".");
		}
		assertThat(this.log.messages()).noneMatch((line) -> line.contains("stop all members"))
			.filteredOn((line) -> line.contains("without an answer"))
			.allSatisfy((line) -> assertThat(line).contains(
					"without an answer. Compare membership.encryption.keys and membership.cluster-name of both members."));
	}

	@Test
	void membersThatStartTogetherWithDifferentKeysNameTheSeedThatTheyCouldNotJoin() {
		start(7946, "shop", 16);
		start(7956, "shop", 32);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messagesAt(Level.WARN)).filteredOn((line) -> line.startsWith("This member has started"))
			.isNotEmpty()
			.allMatch((line) -> line
				.startsWith("This member has started, but could not join one of its seeds. 127.0.0.1:"));
	}

	@Test
	void closedConnectionsAreNotListedBesideTheirCause() {
		SimulatedMember first = start(7946, "shop", 16);
		this.cluster.advance(Duration.ofSeconds(3));
		SimulatedMember second = start(7956, "shop", 32);
		this.cluster.advance(Duration.ofSeconds(40));
		// The newcomer's pings reveal its port, which links the cause to the symptom.
		this.cluster.await(second.memberlist().diagnose());
		this.cluster.await(first.memberlist().diagnose());
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.await(first.memberlist().diagnose()).findings()).extracting(Diagnosis.Finding::problem)
			.containsExactly("127.0.0.1:7956 uses another encryption key.");
	}

	private SimulatedMember start(int port, String clusterName, int keyLength) {
		return this.cluster.startMemberlist("member-" + port, new InetSocketAddress("127.0.0.1", port),
				(config) -> config.withLabel(clusterName)
					.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[keyLength]))))
					.withSeeds((seeds) -> seeds.withAddresses(List.of("127.0.0.1:7946", "127.0.0.1:7956"))),
				Delegates.none());
	}

}
