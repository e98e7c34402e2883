package io.membership.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Encryption that is switched on, and keys that are changed, while the cluster runs. */
class EncryptionTransitionTests {

	private static final byte[] OLD = key(1);

	private static final byte[] NEW = key(2);

	private final SimulatedCluster cluster = Memberlists.cluster(31);

	@Test
	@Verifies("security-no-downtime")
	void encryptionIsRolledOutOneMemberAtATimeWithoutLosingAny() {
		List<SimulatedMember> members = new ArrayList<>(this.cluster.form(5));
		AtomicInteger plaintext = new AtomicInteger();
		// first all members get the key, then all use it, then all require it
		for (int step = 0; step < 3; step++) {
			boolean sends = step >= 1;
			boolean insists = step >= 2;
			for (int i = 0; i < 5; i++) {
				restart(members, i, sends, insists);
				this.cluster.await("all agree after each restart", this.cluster::agreed, Duration.ofSeconds(90));
			}
		}
		this.cluster.simulation().network().observe((from, to, packet, outcome) -> {
			if (packet[0] != 1) {
				plaintext.incrementAndGet();
			}
		});
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(plaintext).hasValue(0);
		SimulatedMember stranger = this.cluster.start("stranger");
		assertThat(this.cluster.await(stranger.join(members.get(0))).reached()).isZero();
	}

	private void restart(List<SimulatedMember> members, int index, boolean sends, boolean insists) {
		SimulatedMember before = members.get(index);
		this.cluster.await(before.memberlist().leave(Duration.ofSeconds(5)));
		this.cluster.await(before.memberlist().shutdown());
		this.cluster.advance(Duration.ofSeconds(1));
		for (SimulatedMember member : members) {
			if (member != before) {
				assertThat(Memberlists.unsuspected(member)).as("who has not been restarted stays").hasSize(4);
				assertThat(member.memberEvents()).extracting(MemberlistEvent::type).doesNotContain(MemberChange.FAILED);
			}
		}
		SimulatedMember other = members.get((index + 1) % 5);
		members.set(index, this.cluster.startMemberlist(before.name(), before.address(), (config) -> config
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(OLD)))
				.withVerifyOutgoing(sends)
				.withVerifyIncoming(insists))
			.withSeeds(
					(seeds) -> seeds.withAddresses(List.of(other.address().getAddress().getHostAddress() + ":7946"))),
				Delegates.none()));
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	@Tag("ci")
	@Verifies("security-no-downtime")
	void aKeyIsChangedDespiteLossAndPausesWithoutFlapping(long seed) {
		SimulatedCluster cluster = Memberlists.cluster(seed,
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(OLD)))));
		List<SimulatedMember> members = cluster.form(10);
		cluster.advance(Duration.ofSeconds(10));
		members.forEach(SimulatedMember::clearEvents);
		cluster.simulation().network().loss(0.1);
		List<Consumer<Keyring>> phases = List.of((ring) -> ring.add(NEW), (ring) -> ring.use(NEW),
				(ring) -> ring.remove(OLD));
		for (int phase = 0; phase < 3; phase++) {
			SimulatedMember paused = members.get(3 * phase);
			paused.pause(Duration.ofSeconds(3));
			for (SimulatedMember member : members) {
				if (member != paused) {
					phases.get(phase).accept(member.memberlist().keyring());
					cluster.advance(Duration.ofMillis(500));
				}
			}
			// the next phase waits for the last one: that is the rule
			phases.get(phase).accept(paused.memberlist().keyring());
			cluster.advance(Duration.ofSeconds(10));
		}
		cluster.simulation().network().loss(0);
		cluster.await("all agree", cluster::agreed, Duration.ofSeconds(60));
		for (SimulatedMember member : members) {
			assertThat(member.memberlist().keyring().keys()).containsExactly(NEW);
			assertThat(member.memberEvents()).extracting(MemberlistEvent::type)
				.doesNotContain(MemberChange.FAILED, MemberChange.LEFT, MemberChange.JOINED);
		}
	}

	@Test
	void aMemberThatMissedTheNewKeyIsCutOffUntilItGetsTheKey() {
		SimulatedCluster cluster = Memberlists.cluster(7,
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(OLD)))));
		List<SimulatedMember> members = cluster.form(5);
		members.subList(0, 4).forEach((member) -> {
			member.memberlist().keyring().add(NEW);
			member.memberlist().keyring().use(NEW);
			member.memberlist().keyring().remove(OLD);
		});
		cluster.await("the others go on", () -> cluster.agreed(members.subList(0, 4)), Duration.ofMinutes(2));
		members.get(4).memberlist().keyring().add(NEW);
		members.get(4).memberlist().keyring().use(NEW);
		cluster.await("all agree again", cluster::agreed, Duration.ofMinutes(4));
	}

	private static byte[] key(int fill) {
		byte[] key = new byte[32];
		Arrays.fill(key, (byte) fill);
		return key;
	}

}
