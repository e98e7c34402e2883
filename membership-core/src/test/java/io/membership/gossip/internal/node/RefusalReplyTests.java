package io.membership.gossip.internal.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.TrafficTests;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

/** What a joining member learns from a seed with other settings. */
class RefusalReplyTests {

	private static final UnaryOperator<MemberlistConfig> PLAIN = UnaryOperator.identity();

	private final SimulatedCluster cluster = Memberlists.cluster(9, PLAIN);

	static Stream<Arguments> mismatches() {
		UnaryOperator<MemberlistConfig> serf = (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(2).withDelegateMax(5).withDelegateCurrent(5));
		return Stream.of(
				argumentSet("another name", label("red"), label("blue"), WireDrop.LABEL_MISMATCH, "another name"),
				argumentSet("no name", label("red"), PLAIN, WireDrop.LABEL_MISMATCH, "another name"),
				argumentSet("another key", keys(1), keys(2), WireDrop.DECRYPTION_FAILED, "another encryption key"),
				argumentSet("no key", keys(1), PLAIN, WireDrop.UNEXPECTED_ENCRYPTION, "this member has no key"),
				argumentSet("an extra key", PLAIN, keys(1), WireDrop.NOT_ENCRYPTED, "sends plaintext"),
				argumentSet("a rotation step ahead", keys(1), keys(2, 1), WireDrop.DECRYPTION_FAILED,
						"another encryption key"),
				argumentSet("a rotation step behind", keys(2, 1), keys(1), WireDrop.DECRYPTION_FAILED,
						"another encryption key"),
				argumentSet("encrypts too early", PLAIN, verifying(false, true), WireDrop.NOT_ENCRYPTED,
						"verify-outgoing=false"),
				argumentSet("encrypts too late", keys(1), verifying(false, false), WireDrop.UNEXPECTED_ENCRYPTION,
						"verify-outgoing=true"),
				argumentSet("another version", serf, PLAIN, WireDrop.VERSION_INVALID, "another version"));
	}

	@ParameterizedTest
	@MethodSource("mismatches")
	void anEstablishedMemberRefusesWithItsApplication(UnaryOperator<MemberlistConfig> seedSettings,
			UnaryOperator<MemberlistConfig> ownSettings, WireDrop reason, String advice) {
		// TCP can deliver the hash of the application apart from the refusal.
		InternalSimulation.of(this.cluster.simulation()).splitWritesInto(4);
		SimulatedMember seed = start("seed", seedSettings);
		this.cluster.advance(Duration.ofSeconds(15));
		SimulatedMember joining = start("joining", (config) -> withSeed(ownSettings.apply(config), "10.0.0.99:7946"));
		IOException failure = join(joining, seed);
		assertThat(RefusalAdvice.isMismatch(failure)).as("%s", failure).isTrue();
		assertThat(((FrameRefusedException) failure).application()).isEqualTo(NodeContext.hashApplication("seed"));
		assertThat(RefusalAdvice.explain(failure, "peer", joining.memberlist().config())).contains(advice);
		assertThat(parts(joining).context.metrics().drops(reason)).isPositive();
	}

	@ParameterizedTest
	@MethodSource("mismatches")
	void aSearchingMemberRefusesNobody(UnaryOperator<MemberlistConfig> seedSettings,
			UnaryOperator<MemberlistConfig> ownSettings) {
		SimulatedMember seed = start("seed", (config) -> withSeed(seedSettings.apply(config), "10.0.0.99:7946"));
		IOException failure = join(start("joining", (config) -> withSeed(ownSettings.apply(config), "10.0.0.99:7946")),
				seed);
		assertThat(parts(seed).isEstablished()).isFalse();
		assertThat(RefusalAdvice.isMismatch(failure)).as("%s", failure).isFalse();
	}

	@ParameterizedTest
	@MethodSource("mismatches")
	void aMisconfiguredMemberThatStartsLaterDoesNotDelayAColdStart(UnaryOperator<MemberlistConfig> wrong,
			UnaryOperator<MemberlistConfig> right) {
		SimulatedMember first = start("right", (config) -> withSeed(right.apply(config), "10.0.0.2:7946"));
		this.cluster.advance(Duration.ofSeconds(4));
		start("wrong", (config) -> withSeed(wrong.apply(config), first.joinAddress()));
		this.cluster.advance(Duration.ofSeconds(9));
		assertThat(parts(first).arrival.state()).isEqualTo(ArrivalState.FIRST);
	}

	/** The alerts need two drops in six minutes. */
	@ParameterizedTest
	@MethodSource("mismatches")
	@Tag("ci")
	void aRefusedMemberKeepsCountingAndDiagnosesTheCause(UnaryOperator<MemberlistConfig> seedSettings,
			UnaryOperator<MemberlistConfig> ownSettings, WireDrop reason, String advice) {
		SimulatedMember seed = start("seed", seedSettings);
		this.cluster.advance(Duration.ofSeconds(15));
		SimulatedMember joining = start("joining", (config) -> withSeed(ownSettings.apply(config), seed.joinAddress()));
		this.cluster.advance(Duration.ofMinutes(10));
		long before = parts(joining).context.metrics().drops(reason);
		this.cluster.advance(Duration.ofMinutes(6));
		assertThat(parts(joining).context.metrics().drops(reason) - before).isGreaterThan(2);
		assertThat(this.cluster.await(joining.memberlist().diagnose()).findings()).asString()
			.contains(seed.joinAddress(), advice);
	}

	@Test
	void aSearchingMemberStillCountsTheDropAndAdmitsPeersWithItsSettings() {
		SimulatedMember seed = start("seed", (config) -> withSeed(keys(1).apply(config), "10.0.0.99:7946"));
		join(start("wrong", keys(2)), seed);
		assertThat(parts(seed).context.metrics().drops(WireDrop.DECRYPTION_FAILED)).isOne();
		assertThat(this.cluster.await(start("right", keys(1)).join(seed)).reached()).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "false, 0", "true, 500" })
	void aSearchingMemberWaitsForATrailerUntilThePeerClosesButAtMostHalfASecond(boolean keepsOpen, long millis) {
		ScriptedPeer seed = new ScriptedPeer(this.cluster, "seed");
		seed.state = List.of(seed.entry(1, MemberStatus.ALIVE));
		seed.keepsStreamsOpen = keepsOpen;
		Duration start = this.cluster.now();
		SimulatedMember joining = start("joining", (config) -> withSeed(config, Addresses.format(seed.address)));
		this.cluster.await("the join", () -> joining.statusOf("seed") == MemberStatus.ALIVE, Duration.ofMinutes(1));
		assertThat(this.cluster.now().minus(start).toMillis()).isBetween(millis, millis + 100);
	}

	private SimulatedMember start(String name, UnaryOperator<MemberlistConfig> settings) {
		SimulatedMember member = this.cluster.startMemberlist(name, settings);
		InternalMemberlist.of(member.memberlist()).setApplicationName(name);
		return member;
	}

	private IOException join(SimulatedMember joining, SimulatedMember seed) {
		CompletableFuture<IOException> failure = new CompletableFuture<>();
		GossipParts parts = parts(joining);
		parts.context.runtime()
			.execute(() -> parts.pushPull.exchange(seed.address(), true, PushPull.ExchangeListener
				.of((_) -> failure.completeExceptionally(new AssertionError("joined")), failure::complete)));
		return this.cluster.await(failure);
	}

	private static GossipParts parts(SimulatedMember member) {
		return ((DefaultMemberlist) member.memberlist()).core().parts();
	}

	private static MemberlistConfig withSeed(MemberlistConfig config, String address) {
		return config.withSeeds((seeds) -> seeds.withAddresses(List.of(address)));
	}

	private static UnaryOperator<MemberlistConfig> keys(int... fills) {
		return (config) -> config.withEncryption((encryption) -> encryption.withKeyring(Keyring
			.of(Arrays.stream(fills).mapToObj((fill) -> TrafficTests.key(fill).keys().getFirst()).toList())));
	}

	private static UnaryOperator<MemberlistConfig> verifying(boolean incoming, boolean outgoing) {
		return (config) -> keys(1).apply(config)
			.withEncryption((encryption) -> encryption.withVerifyIncoming(incoming).withVerifyOutgoing(outgoing));
	}

	private static UnaryOperator<MemberlistConfig> label(String label) {
		return (config) -> config.withLabel(label);
	}

}
