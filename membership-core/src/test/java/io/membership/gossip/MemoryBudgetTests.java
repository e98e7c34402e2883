package io.membership.gossip;

import java.io.IOException;
import java.lang.ref.Reference;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.MemoryBudget.Use;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.Tags;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Eventually;
import io.membership.testing.LiveHeap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What others say never takes more memory than the budget allows. */
class MemoryBudgetTests {

	private static final int STEADY = 5;

	private static final byte[] SERF = { 1, 5, 2, 2, 5, 5 };

	private final SimulatedCluster cluster = Memberlists.cluster(43);

	/**
	 * The budget protects the heap only if it does not underestimate a member.
	 * Parameters: the length of the name, and the number of 40-byte tags.
	 */
	@ParameterizedTest
	@CsvSource({ "12, 0", "200, 11" })
	@Tag("slow")
	void aMemberTakesNoMoreHeapThanEstimated(int nameBytes, int tags) throws IOException {
		Cluster member = start(Memberlists::quiet);
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		this.cluster.advance(Duration.ofSeconds(1));
		int members = 5000;
		// most of what earlier tests have left is gone by then
		join(member, peer, 0, members, nameBytes, tags);
		long heapBefore = usedHeap();
		long before = InternalMemberlist.of(member.memberlist()).memory().used();
		join(member, peer, members, 2 * members, nameBytes, tags);
		assertThat(member.allMembers()).hasSize(2 * members + 1);
		long estimated = (InternalMemberlist.of(member.memberlist()).memory().used() - before) / members;
		long real = (usedHeap() - heapBefore) / members;
		assertThat(real).as("bytes for a member").isLessThan(estimated * 11 / 10);
	}

	@Test
	@Tag("slow")
	void aKnownMemberTakesLessThanOneKilobyte() throws IOException {
		int members = 10_000;
		Cluster first = clusterKnowing(members);
		Cluster late = start(Memberlists::quiet);
		this.cluster.advance(Duration.ofMinutes(1));
		long before = usedHeap();
		join(late, first);
		// until it has gossiped them, too
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(InternalCluster.of(late).metrics().members(MemberStatus.ALIVE)).isEqualTo(members + 2);
		assertThat((usedHeap() - before) / members).as("bytes for a member").isLessThan(1000);
	}

	/** Returns a member with Serf's layer that knows many others, which do not exist. */
	private Cluster clusterKnowing(int count) throws IOException {
		Cluster member = start(Memberlists::quiet);
		join(member, new ScriptedPeer(this.cluster, "peer"), 0, count, 10, 0);
		// until the gossip of them has ended
		this.cluster.advance(Duration.ofMinutes(5));
		return member;
	}

	private void join(Cluster member, Cluster seed) {
		this.cluster
			.await(member.memberlist().join(List.of(Addresses.format(seed.memberlist().localMember().address()))));
	}

	private void join(Cluster member, ScriptedPeer peer, int from, int to, int nameBytes, int tags) {
		InetSocketAddress address = member.memberlist().localMember().address();
		for (int i = from; i < to; i++) {
			String name = "m" + i + "x".repeat(nameBytes - 5);
			peer.send(address, new Message.Alive(1, name, new byte[] { 10, 9, (byte) (i >> 8), (byte) i }, 7946,
					metadata(tags, i), SERF));
			this.cluster.advance(Duration.ofMillis(5));
		}
	}

	@Test
	@Tag("ci")
	void membersThatNeverAnsweredAreEvictedForNewOnesAndResponsiveMembersStay() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withLimits((limits) -> limits.withMemory(4 << 20)));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		this.cluster.advance(Duration.ofSeconds(10));
		ScriptedPeer evil = new ScriptedPeer(this.cluster, "evil");
		byte[] metadata = new byte[500];
		for (int i = 0; i < 3000; i++) {
			evil.tell(a, new Message.Alive(1, "forged" + i, new byte[] { 10, 9, (byte) (i >> 8), (byte) i }, 7946,
					metadata, ScriptedPeer.VSN));
		}
		MemoryBudget.Share memory = ((DefaultMemberlist) a.memberlist()).core().parts().context.memory()
			.share(Use.MEMBERS);
		assertThat(memory.used()).isBetween(memory.limit() * 9 / 10, memory.limit());
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.MEMORY_LIMIT)).isGreaterThan(2000);
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		SimulatedMember late = this.cluster.start("late");
		this.cluster.await(late.join(a));
		assertThat(a.statusOf("late")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalMemberlist.of(a.memberlist()).memory().used()).isLessThan(4 << 20);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().memoryUsage()).isBetween(0.9, 1.0);
	}

	@Test
	void forgettingAMemberReleasesItsMemory() {
		SimulatedMember a = this.cluster.start("a");
		this.cluster.await(this.cluster.start("b").join(a));
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		// until no packet of the join is kept for a repeat
		this.cluster.advance(Duration.ofSeconds(15));
		long before = InternalMemberlist.of(a.memberlist()).memory().used();
		for (int i = 0; i < 100; i++) {
			String name = "m" + i;
			peer.tell(a, ScriptedPeer.alive(name, 1, peer.address, new byte[i], ScriptedPeer.VSN),
					ScriptedPeer.alive(name, 2, peer.address, new byte[2 * i], ScriptedPeer.VSN),
					new Message.Dead(2, name, name));
		}
		assertThat(InternalMemberlist.of(a.memberlist()).memory().used()).isGreaterThan(before);
		this.cluster.advance(Duration.ofMinutes(15));
		assertThat(InternalMemberlist.of(a.memberlist()).memory().used()).isEqualTo(before);
	}

	/**
	 * {@code -Dmembership.churn.members=1000000} sets the number of members that come and
	 * go.
	 */
	@Test
	@Tag("slow")
	void membersThatComeAndGoLeaveNoMemoryBehind() throws IOException {
		int members = Integer.getInteger("membership.churn.members", 20_000);
		Cluster member = start((config) -> config.withLimits((limits) -> limits.withMemory(32 << 20)));
		Cluster other = start((config) -> config.withLimits((limits) -> limits.withMemory(32 << 20)));
		this.cluster.await(other.join(List.of(Addresses.format(member.memberlist().localMember().address())), false));
		ScriptedPeer churn = new ScriptedPeer(this.cluster, "churn");
		comeAndGo(member, churn, 0, members / 2);
		long halfway = usedHeap();
		comeAndGo(member, churn, members / 2, members);
		long end = usedHeap();
		assertThat((double) end / halfway).as("%d bytes halfway, %d at the end", halfway, end).isLessThan(1.05);
		assertThat(member.allMembers()).hasSizeLessThan(20_000);
	}

	/** {@code -Dmembership.soak.hours=168} plays a virtual week. */
	@Test
	@EnabledIfSystemProperty(named = "membership.soak.hours", matches = "\\d+")
	void heapUsageStaysStableOverDays() throws IOException {
		int minutes = 60 * Integer.getInteger("membership.soak.hours");
		Deque<Cluster> members = new ArrayDeque<>();
		for (int i = 0; i < 64; i++) {
			addWorker(members);
		}
		work(members, minutes / 2);
		long halfway = usedHeap();
		work(members, minutes / 2);
		long end = usedHeap();
		assertThat((double) end / halfway).as("%d bytes halfway, %d at the end", halfway, end).isLessThan(1.05);
		Reference.reachabilityFence(members);
	}

	/**
	 * Each minute has an event, a query and new tags. Every ten minutes a new member
	 * replaces the newest one, so all others age.
	 */
	private void work(Deque<Cluster> members, int minutes) throws IOException {
		for (int minute = 0; minute < minutes; minute++) {
			if (minute % 10 == 0) {
				Cluster replaced = members.removeLast();
				if (minute % 20 == 0) {
					this.cluster.await(replaced.leave());
				}
				this.cluster.await(replaced.shutdown());
				addWorker(members);
			}
			Cluster busy = List.copyOf(members).get(minute % members.size());
			busy.replaceTags(Map.of("minute", Integer.toString(minute)));
			busy.publish("minute", new byte[64], false);
			PendingQuery query = busy.query(QueryRequest.of("present", new byte[0]).withAck(true), new QueryListener() {
			});
			this.cluster.advance(Duration.ofMinutes(1));
			assertThat(this.cluster.await(query.result()).acks()).hasSameSizeAs(members);
			assertThat(members).allMatch(
					(member) -> InternalCluster.of(member).metrics().members(MemberStatus.ALIVE) == members.size());
		}
	}

	/** Buffers and retention are small, so they are full within half an hour. */
	private void addWorker(Deque<Cluster> members) throws IOException {
		Duration kept = Duration.ofMinutes(20);
		Cluster member = start((gossip) -> gossip,
				(config) -> config.withEvents((events) -> events.withBuffer(16))
					.withQueries((queries) -> queries.withBuffer(16))
					.withMembers((former) -> former.withReconnectTimeout(kept).withTombstoneTimeout(kept)));
		members.add(member);
		member.join(List.of(Addresses.format(members.getFirst().memberlist().localMember().address())), false);
		this.cluster.advance(Duration.ofSeconds(3));
	}

	private void comeAndGo(Cluster member, ScriptedPeer churn, int from, int to) {
		InetSocketAddress address = member.memberlist().localMember().address();
		for (int i = from; i < to; i++) {
			String name = "job-" + i;
			churn.send(address, ScriptedPeer.alive(name, 1, churn.address, metadata(2, i), SERF),
					new Message.Dead(1, name, name));
			churn.heard.clear();
			if (i % 50 == 0) {
				this.cluster.advance(Duration.ofMillis(100));
			}
		}
		this.cluster.advance(Duration.ofMinutes(1));
	}

	private Cluster start(UnaryOperator<MemberlistConfig> more) throws IOException {
		return start(more, (config) -> config);
	}

	private Cluster start(UnaryOperator<MemberlistConfig> more, UnaryOperator<ClusterConfig> serf) throws IOException {
		InetSocketAddress address = this.cluster.simulation().nextAddress();
		MemberlistConfig config = more.apply(MemberlistConfig.lan("n" + address.hashCode()))
			.withNetwork((network) -> network.withBindAddress(address.getAddress()).withBindPort(address.getPort()));
		Cluster member = InternalCluster.create(serf.apply(ClusterConfig.of(config)),
				InternalSimulation.of(this.cluster.simulation()).transportFactory());
		member.start();
		return member;
	}

	/** The values differ from member to member, so that none can be shared. */
	private static byte[] metadata(int tags, int member) {
		Map<String, String> values = new HashMap<>();
		for (int i = 0; i < tags; i++) {
			values.put("tag-" + i, String.format(Locale.ROOT, "%017d%017d", member, i));
		}
		return Tags.encode(values, 5);
	}

	/** Other threads may still release what earlier tests have used. */
	private static long usedHeap() {
		Deque<Long> readings = new ArrayDeque<>();
		Eventually.await("a heap that does not shrink any more").until(() -> {
			readings.addFirst(LiveHeap.measure());
			return readings.stream()
				.limit(STEADY)
				.filter((reading) -> reading < readings.getFirst() + 100_000)
				.count() == STEADY;
		});
		return readings.getFirst();
	}

}
