package io.membership.channel.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.ChannelVectors;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Channels with memberlist's protocol, in virtual time. */
class MemberlistChannelTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(0)
		.seed(31)
		.memberlist()
		.names((number) -> "m" + (number - 1))
		.start();

	private final List<Words> all = new ArrayList<>();

	@Test
	void changesOfAnySizeReachEveryMember() {
		form(6);
		Words first = this.all.get(0);
		String small = "hello";
		String large = "x".repeat(1_000_000);
		first.add(small);
		first.add(large);
		this.cluster.await("all members have both words",
				() -> this.all.stream().allMatch((words) -> words.words.size() == 2), Duration.ofSeconds(5));
		assertThat(this.cluster.members()).as("the application gets its own messages only")
			.allMatch((member) -> member.messages().isEmpty());
	}

	@Test
	void aHandoverCanUseMostOfTheLeaveTimeout() {
		form(2);
		this.cluster.advance(Duration.ofSeconds(10));
		this.all.get(0).words.add("unsent");
		this.cluster.member("m1").faults().stickBlocking(Duration.ofSeconds(3));
		Memberlist leaving = this.cluster.member("m0").memberlist();
		this.cluster.await(leaving.leave(Duration.ofSeconds(5)));
		assertThat(this.all.get(1).words).containsExactly("unsent");
	}

	@Test
	@Tag("ci")
	void aMemberThatWasCutOffCatchesUpSoonAfterItsReturn() {
		form(3);
		Words first = this.all.get(0);
		this.cluster.partition(List.of(this.cluster.members().subList(0, 2), this.cluster.members().subList(2, 3)));
		first.add("x".repeat(100_000));
		this.cluster.advance(Duration.ofMinutes(10));
		this.cluster.heal();
		this.cluster.awaitAgreement(Duration.ofMinutes(10));
		this.cluster.await("an exchange repairs it", () -> this.all.get(2).words.size() == 1, Duration.ofSeconds(3));
	}

	@ParameterizedTest
	@ValueSource(strings = { "sendBestEffort", "sendReliable", "broadcast" })
	void aChannelNeverTakesAMessageOfTheApplication(String route) {
		form(2);
		Memberlist sender = this.cluster.members().get(0).memberlist();
		SimulatedMember receiver = this.cluster.members().get(1);
		Set<String> sent = new TreeSet<>();
		for (int first = 0; first < 256; first++) {
			for (byte[] message : List.of(new byte[] { (byte) first },
					new byte[] { (byte) first, 1, 0, 5, 'w', 'o', 'r', 'd', 's', 'x' })) {
				sent.add(HexFormat.of().formatHex(message));
				switch (route) {
					case "sendBestEffort" ->
						this.cluster.await(sender.sendBestEffort(receiver.memberlist().localMember(), message));
					case "sendReliable" ->
						this.cluster.await(sender.sendReliable(receiver.memberlist().localMember(), message));
					default -> sender.broadcast(Broadcast.unique(message));
				}
			}
		}
		this.cluster.advance(Duration.ofSeconds(10));
		// only gossip may repeat a message
		assertThat(receiver.messages()).map(HexFormat.of()::formatHex)
			.hasSameElementsAs(sent)
			.hasSizeBetween(512, route.equals("broadcast") ? Integer.MAX_VALUE : 512);
		assertThat(this.all.get(1).words).isEmpty();
		assertThat(this.all.get(1).channel.metrics().count(Counter.REFUSED)).isZero();
		assertThat(InternalMemberlist.of(receiver.memberlist()).metrics().drops(GossipDrop.CHANNEL_MESSAGE_INVALID))
			.isZero();
	}

	@Test
	void theMessagesOfAChannelsTopicMatchTheirGoldenVectors() {
		form(1);
		SimulatedMember peer = this.cluster.startMemberlist("peer", (config) -> config);
		this.cluster.await(peer.join(this.cluster.member("m0")));
		this.cluster.advance(Duration.ofSeconds(5));
		List<byte[]> received = new ArrayList<>();
		Topic.Listener listener = new Topic.Listener() {

			@Override
			public void onMessage(Topic.Delivery message) {
				received.add(message.payload());
			}

			@Override
			public void onMessagesLost(String sender, long count) {
				throw new AssertionError(count + " messages were lost");
			}

		};
		InternalMemberlist.of(peer.memberlist())
			.runtime()
			.execute(() -> InternalChannels.of(Channels.of(peer.memberlist()))
				.topics()
				.open("_channel/words", Topic.Kind.STATE, listener)
				.send(ChannelVectors.bytes("channel-change"), null));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.all.get(0).words).containsExactly("hello");
		this.all.get(0).add("hello");
		this.all.get(0).add("x".repeat(2 << 20));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(received).containsExactly(ChannelVectors.bytes("channel-change"),
				ChannelVectors.bytes("channel-resync"));
	}

	@Test
	void theApplicationOfAMemberWithoutTheChannelReceivesNoneOfItsMessages() {
		form(2);
		SimulatedMember without = this.cluster.startMemberlist("without", (config) -> config);
		this.cluster.await(without.join(this.cluster.member("m0")));
		this.all.get(0).add("hello");
		this.cluster.await(this.all.get(0).channel.flush());
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(without.messages()).isEmpty();
	}

	@Test
	void theStateLearnsOfMembersThatFailAndAreForgotten() {
		form(3);
		this.cluster.members().get(2).crash();
		this.cluster.await("it failed", () -> this.all.get(0).changes.contains("m2 failed"), Duration.ofMinutes(1));
		this.cluster.await(this.cluster.members().get(0).memberlist().forget("m2"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.all.get(0).changes).contains("m0 present", "m1 present", "m2 present").endsWith("m2 forgotten");
	}

	@Test
	void aChannelIsOpenedOnARunningMemberOnce() {
		form(1);
		SimulatedMember member = this.cluster.members().get(0);
		assertThatIllegalStateException().isThrownBy(() -> new Words(member)).withMessageContaining("already open");
		this.cluster.await(member.memberlist().shutdown());
		assertThat(new Words(member).channel.flush()).isCompletedExceptionally();
	}

	private void form(int count) {
		this.cluster.form(count).forEach((member) -> this.all.add(new Words(member)));
		this.cluster.advance(Duration.ofSeconds(5));
	}

	/** A set of words that only grows. */
	private static final class Words implements ReplicatedState {

		private final TreeSet<String> words = new TreeSet<>();

		private final List<String> changes = new ArrayList<>();

		private final StateChannel channel;

		private Words(SimulatedMember member) {
			this.channel = Channels.of(member.memberlist()).open(StateChannelConfig.of("words"), this);
		}

		private void add(String word) {
			this.words.add(word);
			this.channel.broadcast(word.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public void merge(byte[] change) {
			new String(change, StandardCharsets.UTF_8).lines()
				.filter((word) -> !word.isEmpty())
				.forEach(this.words::add);
		}

		@Override
		public byte[] snapshot() {
			return String.join("\n", this.words).getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public void memberChanged(ClusterMember member, boolean known) {
			this.changes.add(member.name() + " "
					+ (!known ? "forgotten" : member.hasFailed() ? "failed" : member.hasLeft() ? "left" : "present"));
		}

	}

}
