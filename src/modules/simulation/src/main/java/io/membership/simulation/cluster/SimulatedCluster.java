package io.membership.simulation.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.Simulation;
import io.membership.simulation.SimulationException;
import io.membership.simulation.internal.Descriptions;
import io.membership.simulation.internal.EventTimeline;
import io.membership.simulation.internal.InternalSimulation;

/**
 * A cluster in virtual time, for tests of what an application does when members join,
 * fail or are partitioned. Each member is a whole {@link Cluster}, or a plain
 * {@link Memberlist} after {@link Builder#memberlist()}; hours pass in seconds, and the
 * same seed gives the same run. <pre>{@code
 * SimulatedCluster cluster = SimulatedCluster.of(5).seed(42).start();
 * cluster.member(3).crash();
 * cluster.awaitAgreement(Duration.ofSeconds(30));
 * }</pre>
 * <p>
 * A method that waits fails with an {@link AssertionError} that names the seed, the
 * virtual time, what it waited for, what up to 20 running members see and the
 * {@link #timeline()}. An exception in {@link SimulatedMember#onEvent} or
 * {@link SimulatedMember#onQuery} fails the method that lets time pass, as
 * {@link SimulationException}. One in another listener or a delegate is only logged, as
 * in production.
 * <p>
 * Not thread-safe, and no other thread may take part: code that waits for another thread
 * waits forever, as time passes only in the methods of this class and its members.
 *
 * @since 0.1.0
 */
public final class SimulatedCluster {

	private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);

	private static final Duration FORMATION_TIMEOUT = Duration.ofMinutes(3);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

	private static final int MAX_TIMELINE_LINES = 500;

	private static final int MAX_MEMBERS_IN_FAILURE_MESSAGE = 20;

	private final Simulation simulation;

	private final boolean memberlistOnly;

	private final IntFunction<String> nameGenerator;

	private final UnaryOperator<ClusterConfig> configCustomizer;

	private final EventTimeline timeline;

	private final List<SimulatedMember> members = new ArrayList<>();

	private final Agreement agreement = new Agreement();

	private SimulatedCluster(Builder builder) {
		this.simulation = Simulation.create(builder.seed);
		this.memberlistOnly = builder.memberlistOnly;
		this.nameGenerator = builder.nameGenerator;
		this.configCustomizer = builder.configCustomizer;
		this.timeline = new EventTimeline(this.simulation::now, MAX_TIMELINE_LINES);
	}

	/**
	 * Returns a builder for a cluster of members named {@code member-1}, {@code member-2}
	 * and so on.
	 * @param members number of members
	 * @return the builder
	 */
	public static Builder of(int members) {
		return new Builder(members);
	}

	/**
	 * Creates and starts one more member, without joining it.
	 * @param name its name
	 * @return the member
	 */
	public SimulatedMember start(String name) {
		return start(name, (config) -> config);
	}

	/**
	 * Creates and starts one more member with custom settings, without joining it.
	 * @param name its name
	 * @param more changes the settings of the cluster
	 * @return the member
	 */
	public SimulatedMember start(String name, UnaryOperator<ClusterConfig> more) {
		return create(name, this.simulation.nextAddress(), more).start();
	}

	/**
	 * Creates one more member at an address, without starting it.
	 * @param name its name
	 * @param address its address in the simulated network
	 * @param more changes the settings of the cluster
	 * @return the member
	 */
	public SimulatedMember create(String name, InetSocketAddress address, UnaryOperator<ClusterConfig> more) {
		ClusterConfig config = more.apply(createConfig(name, address));
		return addMember(this.memberlistOnly
				? SimulatedMember.createMemberlistMember(this, address, config.memberlist(), Delegates.none())
				: SimulatedMember.createSerfMember(this, address, config));
	}

	/**
	 * Creates and starts a plain memberlist member, without joining it.
	 * @param name its name
	 * @param more changes the memberlist settings of the cluster
	 * @return the member
	 */
	public SimulatedMember startMemberlist(String name, UnaryOperator<MemberlistConfig> more) {
		return startMemberlist(name, this.simulation.nextAddress(), more, Delegates.none());
	}

	/**
	 * Creates and starts a plain memberlist member with delegates, without joining it.
	 * @param name its name
	 * @param address its address in the simulated network
	 * @param more changes the memberlist settings of the cluster
	 * @param delegates its delegates; an event delegate replaces the recording of
	 * {@link SimulatedMember#memberEvents()}, and a user delegate that of
	 * {@link SimulatedMember#messages()}
	 * @return the member
	 */
	public SimulatedMember startMemberlist(String name, InetSocketAddress address, UnaryOperator<MemberlistConfig> more,
			Delegates delegates) {
		MemberlistConfig config = more.apply(createConfig(name, address).memberlist());
		return addMember(SimulatedMember.createMemberlistMember(this, address, config, delegates)).start();
	}

	private ClusterConfig createConfig(String name, InetSocketAddress address) {
		return this.configCustomizer.apply(ClusterConfig.of(MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(address.getAddress()).withBindPort(address.getPort()))));
	}

	private SimulatedMember addMember(SimulatedMember member) {
		this.members.add(member);
		return member;
	}

	TransportFactory transportFactory() {
		return InternalSimulation.of(this.simulation).transportFactory();
	}

	/**
	 * Creates members, numbered from 1, and {@link #form(List) forms} a cluster of them.
	 * @param count number of members
	 * @return the new members
	 */
	public List<SimulatedMember> form(int count) {
		List<SimulatedMember> group = IntStream.rangeClosed(1, count)
			.mapToObj((number) -> create(this.nameGenerator.apply(number), this.simulation.nextAddress(),
					(config) -> config))
			.toList();
		form(group);
		return group;
	}

	/**
	 * Joins members through the first one, one after another, and waits until they agree.
	 * @param group the members; those that are not running are started
	 */
	public void form(List<SimulatedMember> group) {
		for (SimulatedMember member : group) {
			if (!member.isRunning()) {
				member.start();
			}
			if (member != group.get(0)) {
				await(member.join(group.get(0)));
			}
		}
		awaitAgreement(group, FORMATION_TIMEOUT);
	}

	/**
	 * Returns all members, in the order of their creation.
	 * @return the members, including those that do not run
	 */
	public List<SimulatedMember> members() {
		return List.copyOf(this.members);
	}

	/**
	 * Returns the running members, in the order of their creation.
	 * @return the members, including paused ones
	 */
	public List<SimulatedMember> running() {
		return this.members.stream().filter(SimulatedMember::isRunning).toList();
	}

	/**
	 * Returns a member by its number.
	 * @param number from 1, in the order of creation
	 * @return the member
	 */
	public SimulatedMember member(int number) {
		return this.members.get(number - 1);
	}

	/**
	 * Returns a member by its name.
	 * @param name the name
	 * @return the member
	 * @throws IllegalArgumentException if there is none of that name
	 */
	public SimulatedMember member(String name) {
		return this.members.stream()
			.filter((member) -> member.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"There is no member '" + name + "', but there are " + this.members));
	}

	/**
	 * Separates some members from all others: nothing gets from one side to the other.
	 * Replaces an earlier partition. Members that are created later reach neither side.
	 * @param side the members of one side
	 */
	public void partition(SimulatedMember... side) {
		Set<SimulatedMember> one = Set.of(side);
		partition(List.of(one, this.members.stream().filter((member) -> !one.contains(member)).toList()));
	}

	/**
	 * Separates groups of members from each other. Replaces an earlier partition. Members
	 * in no group form one more group.
	 * @param groups the groups, which must not overlap
	 */
	public void partition(List<? extends Collection<SimulatedMember>> groups) {
		addToTimeline("network",
				"separates " + groups.stream().map(Object::toString).collect(Collectors.joining(" and ")));
		this.agreement.setPartition(groups);
		this.simulation.network()
			.partition(groups.stream().map((group) -> group.stream().map(SimulatedMember::address).toList()).toList());
	}

	/** Ends the partition and the packet loss. */
	public void heal() {
		addToTimeline("network", "heals");
		this.agreement.setPartition(List.of());
		this.simulation.network().heal();
		this.simulation.network().loss(0);
	}

	/**
	 * Drops packets at random from now on.
	 * @param probability from 0 to 1 that a packet is lost
	 */
	public void loss(double probability) {
		addToTimeline("network", "loses " + Math.round(probability * 100) + " % of the packets");
		this.simulation.network().loss(probability);
	}

	/**
	 * Lets virtual time pass.
	 * @param duration how long
	 */
	public void advance(Duration duration) {
		this.simulation.runFor(duration);
	}

	/**
	 * Lets virtual time pass until every running member sees exactly the running members
	 * of its side of a partition alive, and suspects none of them. A paused member counts
	 * as not running. Does not wait for tags or user events to spread.
	 * <p>
	 * On return, the listeners of each running member have received the events that led
	 * to its view, and the {@link #timeline()} shows them. So the method also waits for
	 * events that coalescing or a paused subscription holds back.
	 * @param limit longest virtual time to wait
	 * @throws AssertionError if they do not agree in time, or a listener is still behind
	 */
	public void awaitAgreement(Duration limit) {
		awaitAgreement(this.members, limit);
	}

	private void awaitAgreement(List<SimulatedMember> group, Duration limit) {
		poll(() -> agreed(group) ? "the listeners of all running members have received their events"
				: "all running members see each other, and no other member, alive",
				() -> agreed(group) && this.agreement.listenersHaveCaughtUp(group), limit);
	}

	/**
	 * Lets virtual time pass until a condition holds, which is checked every 20 ms. Use
	 * it for conditions that are too expensive to check after every event.
	 * @param what describes the condition; called only on failure
	 * @param condition the condition
	 * @param limit longest virtual time to wait
	 * @throws AssertionError if it does not hold in time
	 */
	public void poll(Supplier<String> what, BooleanSupplier condition, Duration limit) {
		Duration end = now().plus(limit);
		while (!condition.getAsBoolean()) {
			if (now().compareTo(end) >= 0) {
				throw timeoutError(what.get(), limit);
			}
			this.simulation.runFor(POLL_INTERVAL);
		}
	}

	/**
	 * Lets virtual time pass until a condition holds, which is checked after every event.
	 * @param what describes the condition in the failure message
	 * @param condition the condition
	 * @param limit longest virtual time to wait
	 * @throws AssertionError if it does not hold in time
	 */
	public void await(String what, BooleanSupplier condition, Duration limit) {
		if (!this.simulation.runUntil(condition, limit)) {
			throw timeoutError(what, limit);
		}
	}

	/**
	 * Lets virtual time pass until an assertion holds, which is checked every 20 ms.
	 * @param assertion throws an {@link AssertionError} as long as it does not hold
	 * @param limit longest virtual time to wait
	 * @throws AssertionError with the assertion's last message, if it does not hold in
	 * time
	 */
	public void awaitAsserted(Runnable assertion, Duration limit) {
		poll(() -> failureOf(assertion).orElse(""), () -> failureOf(assertion).isEmpty(), limit);
	}

	private static Optional<String> failureOf(Runnable assertion) {
		try {
			assertion.run();
			return Optional.empty();
		}
		catch (AssertionError ex) {
			return Optional.of(String.valueOf(ex.getMessage()));
		}
	}

	private AssertionError timeoutError(String what, Duration limit) {
		return new AssertionError("Seed " + seed() + ", at " + Descriptions.of(now()) + ": condition not met within "
				+ Descriptions.of(limit) + ": " + what + "\n" + describeViews() + "\n" + timeline());
	}

	/**
	 * Lets virtual time pass until a call has ended, for at most five minutes.
	 * @param <T> type of the result
	 * @param call the call
	 * @return its result
	 */
	public <T> T await(CompletableFuture<T> call) {
		await("the call completes", call::isDone, CALL_TIMEOUT);
		return call.join();
	}

	/**
	 * Returns whether the views of all running members agree, as {@link #awaitAgreement}
	 * waits for it. Their listeners may still be behind.
	 * @return whether they agree now
	 */
	public boolean agreed() {
		return agreed(this.members);
	}

	/**
	 * Returns whether some members agree as if they were the whole cluster.
	 * @param group the members
	 * @return whether they agree now
	 */
	public boolean agreed(Collection<SimulatedMember> group) {
		return this.agreement.viewsAgree(group);
	}

	/**
	 * Returns the virtual time since the beginning.
	 * @return the time
	 */
	public Duration now() {
		return this.simulation.now();
	}

	/**
	 * Returns the seed that decides every random choice of this run.
	 * @return the seed
	 */
	public long seed() {
		return this.simulation.seed();
	}

	/**
	 * Returns the underlying simulation, to inject faults for which this class has no
	 * method.
	 * @return the simulation
	 */
	public Simulation simulation() {
		return this.simulation;
	}

	/**
	 * Adds a line of the test to the timeline.
	 * @param text the line
	 */
	public void note(String text) {
		addToTimeline("test", text);
	}

	void addToTimeline(String who, Object what) {
		this.timeline.add(who, what);
	}

	/**
	 * Returns what happened so far: what the test did, and what each member received.
	 * @return the latest 500 lines, each with its virtual time
	 */
	public String timeline() {
		return "Timeline of seed " + seed() + ":\n" + this.timeline;
	}

	private String describeViews() {
		return running().stream()
			.limit(MAX_MEMBERS_IN_FAILURE_MESSAGE)
			.map((member) -> member.name() + " sees " + member.process().knownMembers())
			.collect(Collectors.joining("\n"));
	}

	@Override
	public String toString() {
		return "SimulatedCluster[seed " + seed() + ", " + this.members + "]";
	}

	/** Builder for a {@link SimulatedCluster}. */
	public static final class Builder {

		private final List<SimulatedCluster> startedClusters = new ArrayList<>();

		private int memberCount;

		private long seed = 1;

		private UnaryOperator<ClusterConfig> configCustomizer = (config) -> config;

		private boolean memberlistOnly;

		private IntFunction<String> nameGenerator = (number) -> "member-" + number;

		private Builder(int memberCount) {
			this.memberCount = memberCount;
		}

		/**
		 * Sets the number of members.
		 * @param count the number, not negative
		 * @return this builder
		 */
		public Builder members(int count) {
			this.memberCount = count;
			return this;
		}

		/**
		 * Sets the seed, 1 unless set.
		 * @param value decides every random choice
		 * @return this builder
		 */
		public Builder seed(long value) {
			this.seed = value;
			return this;
		}

		/**
		 * Changes the settings of every member, which are those of the profile
		 * {@code lan} unless changed. The changes of several calls apply in order.
		 * @param change changes the settings
		 * @return this builder
		 */
		public Builder settings(UnaryOperator<ClusterConfig> change) {
			this.configCustomizer = this.configCustomizer.andThen(change)::apply;
			return this;
		}

		/**
		 * Makes the members use the plain memberlist protocol instead of Serf's, as
		 * {@code membership.protocol=memberlist} does. Of the settings, only
		 * {@link ClusterConfig#memberlist()} applies to them.
		 * @return this builder
		 */
		public Builder memberlist() {
			this.memberlistOnly = true;
			return this;
		}

		/**
		 * Sets the names of the members, by default {@code member-1} and so on.
		 * @param naming returns the name for a number, which starts at 1
		 * @return this builder
		 */
		public Builder names(IntFunction<String> naming) {
			this.nameGenerator = naming;
			return this;
		}

		/**
		 * Starts the members, joins them and waits until they agree.
		 * @return the cluster
		 */
		public SimulatedCluster start() {
			SimulatedCluster cluster = new SimulatedCluster(this);
			this.startedClusters.add(cluster);
			cluster.form(this.memberCount);
			return cluster;
		}

		/**
		 * Returns the clusters that this builder has started.
		 * @return the clusters in order
		 */
		public List<SimulatedCluster> started() {
			return List.copyOf(this.startedClusters);
		}

	}

}
