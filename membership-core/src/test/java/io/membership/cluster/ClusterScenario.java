package io.membership.cluster;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.Simulation;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Base class for tests of Serf members: a {@link SimulatedCluster} whose members are
 * named {@code n0}, {@code n1}, ..., and helpers for events and queries.
 */
public abstract class ClusterScenario {

	public final SimulatedCluster world = SimulatedCluster.of(0).seed(11).start();

	public final Simulation simulation = this.world.simulation();

	/** The members under test. A test may remove those that it no longer checks. */
	public final List<SimulatedMember> nodes = new ArrayList<>();

	public final void form(int count) {
		form(count, (config) -> config);
	}

	public final void form(int count, UnaryOperator<ClusterConfig> settings) {
		form(count, settings, (gossip) -> gossip);
	}

	public final void form(int count, UnaryOperator<ClusterConfig> settings, UnaryOperator<MemberlistConfig> gossip) {
		for (int i = 0; i < count; i++) {
			create("n" + i, this.simulation.nextAddress(), (config) -> settings.apply(config.withMemberlist(gossip)));
		}
		formAndSettle(this.world, this.nodes);
	}

	/** Forms a cluster and gives the join intents time to reach all members. */
	public static void formAndSettle(SimulatedCluster world, List<SimulatedMember> members) {
		world.form(members);
		world.advance(Duration.ofSeconds(5));
	}

	public final SimulatedMember start(String name, UnaryOperator<ClusterConfig> settings) {
		return start(name, settings, (gossip) -> gossip);
	}

	public final SimulatedMember start(String name, UnaryOperator<ClusterConfig> settings,
			UnaryOperator<MemberlistConfig> gossip) {
		return startAt(name, this.simulation.nextAddress(), (config) -> settings.apply(config.withMemberlist(gossip)));
	}

	final SimulatedMember startAt(String name, InetSocketAddress address, UnaryOperator<ClusterConfig> settings) {
		return create(name, address, settings).start();
	}

	private SimulatedMember create(String name, InetSocketAddress address, UnaryOperator<ClusterConfig> settings) {
		SimulatedMember node = this.world.create(name, address, settings);
		this.nodes.add(node);
		return node;
	}

	public final SimulatedMember node(int index) {
		return this.nodes.get(index);
	}

	public final void run(int seconds) {
		this.world.advance(Duration.ofSeconds(seconds));
	}

	public final void awaitAsserted(Runnable assertion, int seconds) {
		this.world.awaitAsserted(assertion, Duration.ofSeconds(seconds));
	}

	public final <T> T finish(CompletableFuture<T> future) {
		return this.world.await(future);
	}

	/** What a future fails with. */
	public final Throwable failure(CompletableFuture<?> future) {
		this.world.await("the call completes", future::isDone, Duration.ofSeconds(60));
		Throwable thrown = catchThrowable(future::join);
		return (thrown instanceof CompletionException && thrown.getCause() != null) ? thrown.getCause() : thrown;
	}

	/** Brings a message to a node as if it was gossiped. */
	public final void inject(SimulatedMember to, SerfMessage message) {
		SimulatedMember from = this.nodes.stream()
			.filter((node) -> node != to && this.simulation.isBound(node.address()))
			.reduce((first, second) -> second)
			.orElseThrow();
		finish(from.cluster().memberlist().sendReliable(to.address(), SerfCodec.encode(message)));
		this.simulation.runFor(Duration.ofMillis(50));
	}

	/** Publishes many events at once, and returns them as listeners record them. */
	public static List<String> burst(SimulatedMember from, int count) {
		List<String> sent = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			from.cluster().publish("event-" + i, bytes(from.name()), false);
			sent.add("event-" + i + "=" + from.name());
		}
		return sent;
	}

	static void answerWithName(SimulatedMember member) {
		member.onQuery((query) -> query.respond(bytes(member.name())));
	}

	/** Returns the names of the queries that a member has received. */
	static List<String> queries(SimulatedMember member) {
		return member.events()
			.stream()
			.filter(SerfEvent.Query.class::isInstance)
			.map((event) -> ((SerfEvent.Query) event).query().name())
			.toList();
	}

	public static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	/** Hears of everything that comes back for a query. */
	public static final class Answers implements QueryListener {

		final List<String> acks = Collections.synchronizedList(new ArrayList<>());

		final List<String> answers = Collections.synchronizedList(new ArrayList<>());

		final List<String> refusals = new ArrayList<>();

		boolean closed;

		@Override
		public void refused(String from, String reason) {
			this.refusals.add(from);
		}

		@Override
		public void acknowledged(String from) {
			assertThat(this.closed).isFalse();
			this.acks.add(from);
		}

		@Override
		public void answered(QueryAnswer answer) {
			assertThat(this.closed).isFalse();
			this.answers.add(answer.from() + "=" + new String(answer.payload(), StandardCharsets.UTF_8));
		}

		@Override
		public void closed() {
			assertThat(this.closed).isFalse();
			this.closed = true;
		}

	}

}
