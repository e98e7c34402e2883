package io.membership.nemesis;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.membership.testing.Eventually;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;

/** A cluster of real members, each on a host of its own. */
final class NemesisCluster implements AutoCloseable {

	private static final Duration AGREEMENT = Duration.ofSeconds(15);

	private static final Duration DETECTION = Duration.ofSeconds(10);

	private final VirtualNetwork network = new VirtualNetwork();

	private final List<Node> nodes = new ArrayList<>();

	private final History history;

	NemesisCluster(Path folder, Program... programs) {
		this.history = new History(folder.resolve("timeline.txt"));
		for (Program program : programs) {
			int number = this.nodes.size() + 1;
			String name = program.name().toLowerCase(Locale.ROOT) + number;
			this.nodes.add(new Node(program, this.network.addHost(name), "10.20.30." + number, folder));
		}
	}

	List<Node> nodes() {
		return this.nodes;
	}

	/** The first nodes with a program. */
	List<Node> nodes(Program program, int count) {
		return this.nodes.stream().filter((node) -> node.program() == program).limit(count).toList();
	}

	List<Node> without(Collection<Node> some) {
		return this.nodes.stream().filter((node) -> !some.contains(node)).toList();
	}

	History history() {
		return this.history;
	}

	void start(Collection<Node> some) {
		this.history.note("start of " + some);
		some.forEach((node) -> node.start(without(List.of(node)).stream().map(Node::address).toList()));
	}

	/** Kills processes, and lets the others notice that. */
	Duration killUntilNoticed(Collection<Node> some) {
		kill(some);
		return awaitGone(some);
	}

	/** Waits until all others know that some members are gone. */
	Duration awaitGone(Collection<Node> some) {
		TreeSet<String> rest = names(without(some));
		return await("all know that " + some + " are gone", DETECTION,
				() -> without(some).stream().allMatch((node) -> node.run().present().equals(rest)));
	}

	void kill(Collection<Node> some) {
		this.history.note("end of " + some);
		this.history.reason(this.nodes, some);
		some.forEach(Node::kill);
	}

	/** Waits until all members see all members. */
	Duration awaitAgreement() {
		TreeSet<String> all = names(this.nodes);
		long[] joined = { System.nanoTime() };
		return await("all see all", AGREEMENT, () -> {
			if (System.nanoTime() - joined[0] > Duration.ofSeconds(1).toNanos()) {
				joined[0] = System.nanoTime();
				this.nodes.stream()
					.filter((node) -> node.run().present().size() == 1)
					.forEach((node) -> node.join(without(List.of(node)).stream().map(Node::address).toList()));
			}
			return this.nodes.stream().allMatch((node) -> node.run().present().equals(all));
		});
	}

	/** Waits until each member that has user events gets a new one of each publisher. */
	void awaitEvents() {
		Set<String> before = new HashSet<>();
		List<Node> listeners = this.nodes.stream().filter((node) -> node.program() != Program.GO).toList();
		listeners.forEach((node) -> before.addAll(node.run().events()));
		await("all get user events of all", AGREEMENT, () -> {
			Set<String> common = new HashSet<>(listeners.get(0).run().events());
			listeners.forEach((node) -> common.retainAll(node.run().events()));
			common.removeAll(before);
			return nodes(Program.JAVA, Integer.MAX_VALUE).stream()
				.allMatch((publisher) -> common.stream().anyMatch((event) -> event.startsWith(publisher + "-")));
		});
	}

	/** Separates some nodes from the others for a time. */
	void split(Collection<Node> part, Duration time) {
		List<VirtualHost> hosts = part.stream().map(Node::host).toList();
		this.network.partition(hosts);
		pass(time);
		this.network.heal(hosts);
	}

	/** Waits until a node has printed something. */
	void awaitLine(Node node, String text) {
		await(node + " says: " + text, Duration.ofMinutes(4), () -> node.run().process().log().contains(text));
	}

	/** Lets time pass. */
	void pass(Duration time) {
		long start = System.nanoTime();
		await("time has passed", time.plus(AGREEMENT), () -> System.nanoTime() - start >= time.toNanos());
	}

	private Duration await(String what, Duration limit, BooleanSupplier condition) {
		long start = System.nanoTime();
		Eventually.await(what).atMost(LoadScaledTimeout.of(limit)).until(() -> {
			this.history.read(this.nodes);
			return condition.getAsBoolean();
		});
		Duration taken = Duration.ofNanos(System.nanoTime() - start);
		this.history.note(what + " after " + taken.toMillis() + " ms");
		return taken;
	}

	private static TreeSet<String> names(Collection<Node> some) {
		return some.stream().map(Node::name).collect(Collectors.toCollection(TreeSet::new));
	}

	@Override
	public void close() {
		this.network.close();
	}

}
