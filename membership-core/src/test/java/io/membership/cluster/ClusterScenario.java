package io.membership.cluster;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.membership.gossip.MemberlistConfig;
import io.membership.simulation.Simulation;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Whole clusters that speak Serf's protocol, in virtual time. */
public abstract class ClusterScenario {

	private final SimulatedMembers members = new SimulatedMembers(11);

	public final Simulation simulation = this.members.simulation();

	public final List<ListeningNode> nodes = new ArrayList<>();

	public final void form(int count) {
		form(count, (config) -> config);
	}

	public final void form(int count, UnaryOperator<ClusterConfig> settings) {
		form(count, settings, (gossip) -> gossip);
	}

	public final void form(int count, UnaryOperator<ClusterConfig> settings, UnaryOperator<MemberlistConfig> gossip) {
		for (int i = 0; i < count; i++) {
			ListeningNode node = start("n" + i, settings, gossip);
			if (i > 0) {
				finish(node.join(this.nodes.get(0)));
			}
		}
		expect(() -> this.nodes.stream().allMatch((node) -> node.cluster().members().size() == count), 60);
		// until the intents to join have arrived everywhere, too
		run(5);
	}

	public final ListeningNode start(String name, UnaryOperator<ClusterConfig> settings) {
		return start(name, settings, (gossip) -> gossip);
	}

	public final ListeningNode start(String name, UnaryOperator<ClusterConfig> settings,
			UnaryOperator<MemberlistConfig> gossip) {
		ListeningNode node = this.members.start(name, this.simulation.nextAddress(), gossip, settings);
		this.nodes.add(node);
		return node;
	}

	/** Another process of the same name at the same address. */
	final ListeningNode restart(String name, InetSocketAddress address, UnaryOperator<ClusterConfig> settings) {
		ListeningNode node = this.members.start(name, address, (gossip) -> gossip, settings);
		this.nodes.add(node);
		return node;
	}

	public final ListeningNode node(int index) {
		return this.nodes.get(index);
	}

	public final void run(int seconds) {
		this.members.run(seconds);
	}

	public final void expect(BooleanSupplier condition, int seconds) {
		this.members.expect(condition, seconds);
	}

	final String timeline() {
		return this.members.timeline();
	}

	public final <T> T finish(CompletableFuture<T> future) {
		return this.members.await(future);
	}

	/** What a future fails with. */
	public final Throwable failure(CompletableFuture<?> future) {
		expect(future::isDone, 60);
		Throwable thrown = catchThrowable(future::join);
		return (thrown instanceof CompletionException && thrown.getCause() != null) ? thrown.getCause() : thrown;
	}

	/** Brings a message to a node as if it was gossiped. */
	public final void inject(ListeningNode to, SerfMessage message) {
		ListeningNode from = this.nodes.stream()
			.filter((node) -> node != to && this.simulation.isBound(node.address()))
			.reduce((first, second) -> second)
			.orElseThrow();
		finish(from.cluster().memberlist().sendReliable(to.address(), SerfCodec.encode(message)));
		this.simulation.runFor(Duration.ofMillis(50));
	}

	/** Publishes many events at once, and returns them as listeners record them. */
	public static List<String> burst(ListeningNode from, int count) {
		List<String> sent = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			from.cluster().publish("event-" + i, bytes(from.name()), false);
			sent.add("event-" + i + "=" + from.name());
		}
		return sent;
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
