package io.membership.interop;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Our cluster layer and real Serf agents, driven by the real {@code serf} tool. */
@RequiresProgram("serf")
class SerfInteropTests {

	private static final Pattern RECEIVED = Pattern.compile("Received event: user-event: (\\S+)");

	private final List<SerfAgent> agents = new ArrayList<>();

	private final List<SerfEvent> events = new CopyOnWriteArrayList<>();

	private NettyTransportFactory transports;

	private Cluster cluster;

	@TempDir
	private Path folder;

	@BeforeEach
	void start() throws Exception {
		this.transports = new NettyTransportFactory();
		this.cluster = create("java");
		this.cluster.subscribe(this.events::add);
		this.cluster.start();
	}

	private Cluster create(String name) {
		MemberlistConfig gossip = MemberlistConfig.local(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		return InternalCluster.create(ClusterConfig.of(gossip).withTags(Map.of("role", "app")), this.transports);
	}

	@AfterEach
	void stop() {
		this.agents.forEach(SerfAgent::close);
		this.cluster.close();
		this.transports.close();
	}

	@Test
	void membershipTagsEventsAndLeavesAreSeenFromBothSides() throws Exception {
		SerfAgent one = agent("one", "web");
		SerfAgent two = agent("two", "db");
		result(this.cluster.join(List.of(one.address()), false), "the join");
		assertThat(two.serf().run("join", java())).contains("Successfully joined");
		eventually(() -> {
			assertThat(this.cluster.allMembers()).extracting(ClusterMember::name).containsExactly("java", "one", "two");
			assertThat(one.serf().run("members")).contains("java", "role=app", "two");
			assertThat(two.serf().run("members")).contains("java", "role=app", "one");
		});
		assertThat(this.cluster.member("two").orElseThrow().tags()).containsEntry("role", "db");

		one.serf().run("tags", "-set", "zone=b");
		result(this.cluster.replaceTags(Map.of("role", "app", "version", "2")), "the change of the tags");
		eventually(() -> {
			assertThat(this.cluster.member("one").orElseThrow().tags()).containsEntry("zone", "b");
			assertThat(two.serf().run("members")).contains("version=2");
		});

		one.serf().run("event", "deploy", "v7");
		eventually(() -> assertThat(userEvents()).contains("deploy=v7"));
		result(this.cluster.publish("from-java", "hello".getBytes(StandardCharsets.UTF_8), false), "the user event");
		eventually(() -> assertThat(two.log()).contains("from-java"));

		eventually(() -> assertThat(one.serf().run("rtt", "java", "one")).contains("Estimated"));

		assertThat(two.serf().run("leave")).contains("Graceful leave complete");
		two.process().awaitExit();
		eventually(() -> assertThat(this.cluster.member("two").orElseThrow().status()).isEqualTo(MemberStatus.LEFT));
		result(this.cluster.leave(), "the leave");
		eventually(() -> assertThat(one.serf().run("members")).containsPattern("java.*left"));
		assertThat(one.log()).doesNotContain("[ERR]");
	}

	@Test
	void agentsSeeAMemberLeaveAndReturnAndNeverFail() throws Exception {
		SerfAgent one = agent("one", "web");
		SerfAgent two = agent("two", "db");
		result(this.cluster.join(List.of(one.address(), two.address()), false), "the join");
		for (int i = 0; i < 3; i++) {
			eventually(() -> {
				assertThat(one.serf().run("members")).containsPattern("java.*alive").contains("two");
				assertThat(two.serf().run("members")).containsPattern("java.*alive").contains("one");
			});
			result(this.cluster.leave(), "the leave");
			result(this.cluster.shutdown(), "the shutdown");
			eventually(() -> {
				assertThat(one.serf().run("members")).containsPattern("java.*left");
				assertThat(two.serf().run("members")).containsPattern("java.*left");
			});
			this.cluster.start();
		}
		assertThat(one.log() + two.log()).contains("EventMemberLeave: java").doesNotContain("EventMemberFailed");
	}

	@Test
	void aKilledAgentFailsAndIsForcedToLeaveByTheCli() throws Exception {
		SerfAgent one = agent("one", "web");
		SerfAgent two = agent("two", "db");
		result(this.cluster.join(List.of(one.address(), two.address()), false), "the join");
		eventually(() -> assertThat(one.serf().run("members")).contains("java", "two"));
		two.kill();
		eventually(() -> assertThat(this.cluster.member("two").orElseThrow().status()).isEqualTo(MemberStatus.FAILED));
		eventually(() -> assertThat(one.serf().run("members")).containsPattern("two.*failed"));
		one.serf().run("force-leave", "two");
		eventually(() -> assertThat(this.cluster.member("two").orElseThrow().status()).isEqualTo(MemberStatus.LEFT));
	}

	@Test
	void aKilledAgentThatReturnsWithoutJoiningIsReconnectedAndLogsNoError() throws Exception {
		SerfAgent one = agent("one", "web");
		result(this.cluster.join(List.of(one.address()), false), "the join");
		one.kill();
		eventually(() -> assertThat(this.cluster.member("one").orElseThrow().status()).isEqualTo(MemberStatus.FAILED));
		one.start();
		eventually(() -> assertThat(this.cluster.member("one").orElseThrow().status()).isEqualTo(MemberStatus.ALIVE));
		eventually(() -> assertThat(one.serf().run("members")).containsPattern("java.*alive"));
		assertThat(one.errors()).isEmpty();
	}

	@Test
	void aBurstOfUserEventsReachesEveryAgentCompletely() throws Exception {
		SerfAgent one = agent("one", "web");
		SerfAgent two = agent("two", "db");
		result(this.cluster.join(List.of(one.address(), two.address()), false), "the join");
		eventually(() -> assertThat(two.serf().run("members")).contains("java", "one"));
		List<String> sent = IntStream.range(0, 2000).mapToObj((i) -> "burst-" + i).toList();
		List<CompletableFuture<Void>> published = sent.stream()
			.map((name) -> this.cluster.publish(name, "payload".getBytes(StandardCharsets.UTF_8), false))
			.toList();
		result(CompletableFuture.allOf(published.toArray(CompletableFuture[]::new)), "the events");
		eventually(() -> {
			assertThat(userEvents(one)).containsExactlyInAnyOrderElementsOf(sent);
			assertThat(userEvents(two)).containsExactlyInAnyOrderElementsOf(sent);
		});
		assertThat(userEvents()).isEqualTo(sent.stream().map((name) -> name + "=payload").toList());
	}

	@Test
	void anAgentIgnoresTheSpanOfAMessageAndPassesItOn() throws Exception {
		String span = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
		SerfAgent one = agent("one", Map.of("profile", "local"));
		result(this.cluster.join(List.of(one.address()), false), "the join");
		eventually(() -> assertThat(one.serf().run("members")).contains("java"));
		SerfMessage event = new SerfMessage.UserEvent(20, "deploy", new byte[] { 'v', '7' }, false, span, 0, 77);
		InetSocketAddress agent = this.cluster.member("one").orElseThrow().address();
		result(this.cluster.memberlist().sendReliable(agent, SerfCodec.encode(event)), "the message to the agent only");
		eventually(() -> {
			assertThat(one.receivedEvents()).contains("deploy v7");
			assertThat(this.events).filteredOn(SerfEvent.User.class::isInstance)
				.singleElement()
				.extracting((received) -> ((SerfEvent.User) received).traceParent())
				.isEqualTo(span);
		});
		QueryRequest load = QueryRequest.of("load", new byte[] { 'x' }).withTraceParent(span);
		assertThat(result(this.cluster.query(load, new QueryListener() {
		}).result(), "the answer").answers()).singleElement()
			.satisfies((answer) -> assertThat(answer.payload()).asString().contains("load of one for x"));
		assertThat(one.errors()).isEmpty();
	}

	@Test
	void equalEventsThatAnAgentRelaysAndReturnsWithoutTheirIdsRunOnceEach() throws Exception {
		SerfAgent one = agent("one", Map.of("profile", "local"));
		result(this.cluster.join(List.of(one.address()), false), "the join");
		SerfMessage.UserEvent event = new SerfMessage.UserEvent(20, "tick", new byte[] { 'x' }, false);
		InetSocketAddress agent = this.cluster.member("one").orElseThrow().address();
		result(this.cluster.memberlist().sendReliable(agent, SerfCodec.encode(event.withId(7))), "the message");
		eventually(() -> assertThat(userEvents()).hasSize(1));
		result(this.cluster.memberlist()
			.sendReliable(this.cluster.memberlist().localMember().address(), SerfCodec.encode(event.withId(8))),
				"the message");
		result(this.cluster.join(List.of(one.address()), false), "the exchange of states");
		result(this.cluster.publish("last", new byte[0], false), "the event");
		eventually(() -> {
			assertThat(userEvents()).hasSize(3).last().isEqualTo("last=");
			assertThat(userEvents(one)).containsExactly("tick", "last");
		});
		assertThat(one.errors()).isEmpty();
	}

	@Test
	void anAgentIgnoresTheAgeOfAnEventInAStateAndInGossip() throws Exception {
		SerfAgent one = agent("one", Map.of("profile", "local"));
		byte[] merged = SerfCodec.encode(new SerfMessage.UserEvent(20, "merged", null, false, "", 3_600_000));
		// too large to be gossiped, so only the state can carry it
		byte[] large = SerfCodec.encode(new SerfMessage.UserEvent(21, "large", new byte[4000], false, "", 3_600_000));
		result(this.cluster.memberlist().sendReliable(this.cluster.memberlist().localMember().address(), large),
				"the message");
		eventually(() -> assertThat(InternalCluster.of(this.cluster).metrics().value(ClusterMetrics.Gauge.EVENT_TIME))
			.isEqualTo(22));
		assertThat(one.serf().run("join", "-replay", java())).contains("Successfully joined");
		eventually(() -> assertThat(this.cluster.member("one")).isPresent());
		result(this.cluster.memberlist().sendReliable(this.cluster.member("one").orElseThrow().address(), merged),
				"the message");
		eventually(() -> assertThat(userEvents(one)).containsExactlyInAnyOrder("large", "merged"));
		assertThat(userEvents()).noneMatch((event) -> event.startsWith("large"));
		assertThat(one.errors()).isEmpty();
	}

	@Test
	void anAgentGetsNoAnswerIfTheAnswerIsTooLarge() throws Exception {
		this.cluster.subscribe((event) -> {
			if (event instanceof SerfEvent.Query asked) {
				asked.query().respond(new byte[asked.query().name().equals("large") ? 2000 : 1]);
			}
		});
		SerfAgent one = agent("one", "web");
		result(this.cluster.join(List.of(one.address()), false), "the join");
		eventually(() -> assertThat(one.serf().run("query", "small")).contains("Total Responses: 1"));
		assertThat(one.serf().run("query", "large")).contains("Total Responses: 0");
	}

	@Test
	void anAgentIsUnaffectedByLargeAnswersBetweenOtherMembers() throws Exception {
		byte[] large = new byte[200_000];
		SerfAgent one = agent("one", "web");
		try (Cluster other = create("other")) {
			other.subscribe((event) -> {
				if (event instanceof SerfEvent.Query asked) {
					asked.query().respond(large);
				}
			});
			other.start();
			result(other.join(List.of(one.address()), false), "the join");
			result(this.cluster.join(List.of(one.address()), false), "the join");
			eventually(() -> assertThat(one.serf().run("members")).contains("java", "other"));
			eventually(() -> assertThat(this.cluster.allMembers()).hasSize(3));
			QueryResult answers = result(
					this.cluster.query(QueryRequest.of("report", new byte[0]), new QueryListener() {
					}).result(), "the answers");
			assertThat(answers.answers()).singleElement()
				.satisfies((answer) -> assertThat(answer.payload()).isEqualTo(large));
			assertThat(one.log()).contains("Received event: query: report").doesNotContain("[ERR]", "[WARN]");
		}
	}

	private static List<String> userEvents(SerfAgent agent) {
		return RECEIVED.matcher(agent.log()).results().map((line) -> line.group(1)).toList();
	}

	private String java() {
		return "127.0.0.1:" + this.cluster.memberlist().localMember().address().getPort();
	}

	private List<String> userEvents() {
		return this.events.stream()
			.filter(SerfEvent.User.class::isInstance)
			.map(SerfEvent.User.class::cast)
			.map((event) -> event.name() + "=" + new String(event.payload(), StandardCharsets.UTF_8))
			.toList();
	}

	private SerfAgent agent(String name, String role) {
		return agent(name, Map.of("profile", "local", "tags", Map.of("role", role), "event_handlers", List.of()));
	}

	private SerfAgent agent(String name, Map<String, Object> config) {
		SerfAgent agent = new SerfAgent(this.folder, name, config);
		this.agents.add(agent);
		agent.start();
		return agent;
	}

}
