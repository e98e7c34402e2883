package io.membership.test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.internal.PartitionableTransportFactory;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberReapedEvent;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.PayloadConverter;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextRestartedEvent;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/**
 * The cluster of a test with {@link AutoConfigureMembership}: the application's own
 * member, and additional real members and instances on the loopback address. <pre>{@code
 * cluster.member("member-1").crash();
 * cluster.awaitAgreement();
 * }</pre>
 * <p>
 * Used by the thread of the test. Test methods that share a cluster run one at a time,
 * even with parallel execution.
 *
 * @since 0.1.0
 */
public final class TestCluster implements SmartLifecycle {

	private static final Duration DEFAULT_AGREEMENT_TIMEOUT = Duration.ofSeconds(30);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

	private final ObjectProvider<ClusterRuntime> applicationRuntime;

	private final PartitionableTransportFactory transportFactory;

	private final ClusterEvents events;

	private final ConfigurableApplicationContext context;

	private final int otherMemberCount;

	private final int instanceCount;

	private final MergedContextConfiguration configuration;

	private final List<ApplicationInstance> instances = new ArrayList<>();

	private final Map<String, TestMember> members = new LinkedHashMap<>();

	private final Lock turn = new ReentrantLock(true);

	private boolean running;

	TestCluster(int members, int instances, MergedContextConfiguration configuration,
			ObjectProvider<ClusterRuntime> applicationRuntime, PartitionableTransportFactory transportFactory,
			ClusterEvents events, ConfigurableApplicationContext context) {
		this.otherMemberCount = members;
		this.context = context;
		this.applicationRuntime = applicationRuntime;
		this.transportFactory = transportFactory;
		this.events = events;
		this.instanceCount = instances;
		this.configuration = configuration;
		context.addApplicationListener(this::pauseWithApplication);
	}

	/** Starts the members and joins them to the application's member. */
	@Override
	public void start() {
		// Fails for an unsuitable application, even if there are no plain members.
		applicationCluster();
		this.context.getBeanProvider(ContextSubscriber.class)
			.forEach((publisher) -> publisher.setRecorder(this.events::recordEvent));
		for (int number = 1; number <= this.otherMemberCount; number++) {
			addMember("member-" + number, null).start();
		}
		this.running = true;
	}

	/**
	 * Starts the instances at the test's first use of the cluster. The application is
	 * ready by then, so its runners and database migrations have run first.
	 */
	private synchronized void startInstancesOnce() {
		for (int number = this.instances.size() + 1; number <= this.instanceCount; number++) {
			String name = "instance-" + number;
			ApplicationInstance instance = new ApplicationInstance(name, this.configuration, this.transportFactory,
					this.context);
			this.instances.add(instance);
			addMember(name, instance).start();
		}
	}

	private TestMember addMember(String name, @Nullable ApplicationInstance instance) {
		TestMember member = new TestMember(createMemberConfig(name, applicationCluster().config()),
				this.transportFactory, this::seedAddresses, this.context.containsBean("membershipRemoteEvents")
						? this.context.getBean(PayloadConverter.class) : null,
				instance);
		this.members.put(name, member);
		return member;
	}

	/** Returns the lock that a test method holds while it runs. */
	Lock turn() {
		return this.turn;
	}

	/** Returns the contexts of the running instances. */
	List<ConfigurableApplicationContext> instanceContexts() {
		return this.instances.stream()
			.filter(ApplicationInstance::isRunning)
			.map(ApplicationInstance::context)
			.toList();
	}

	/** Keeps the jobs of a cached context's instances from running during other tests. */
	private void pauseWithApplication(ApplicationEvent event) {
		if (event instanceof ContextPausedEvent && this.context.equals(event.getSource())) {
			instanceContexts().forEach(ConfigurableApplicationContext::pause);
		}
		else if (event instanceof ContextRestartedEvent && this.context.equals(event.getSource())) {
			instanceContexts().forEach(ConfigurableApplicationContext::restart);
		}
	}

	/** Copies the application's settings, except those that identify its member. */
	private static ClusterConfig createMemberConfig(String name, ClusterConfig config) {
		Keyring keys = config.memberlist().encryption().keyring();
		Keyring copy = keys.isEmpty() ? Keyring.empty() : Keyring.of(keys.keys());
		return config
			.withMemberlist((gossip) -> gossip.withName(name)
				.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress())
					.withAdvertiseAddress(null)
					.withAdvertisePort(0))
				.withEncryption((encryption) -> encryption.withKeyring(copy))
				.withSeeds((seeds) -> seeds.withAddresses(List.of()).withProvider(null)))
			.withTags(Map.of())
			.withSnapshot((snapshot) -> snapshot.withPath(null))
			.withKeyringFile(null);
	}

	private List<String> seedAddresses() {
		return Stream.concat(Stream.of(applicationAddress()), runningMembers().map(TestMember::address))
			.map((address) -> address.getAddress().getHostAddress() + ":" + address.getPort())
			.toList();
	}

	/**
	 * Heals any partition, restarts stopped members, waits for jobs and maps, and resets
	 * tags and events.
	 */
	void reset() {
		startInstancesOnce();
		heal();
		this.members.values().stream().filter((member) -> !member.isRunning()).forEach(TestMember::restart);
		awaitAgreement();
		// Clear the tags only after the previous test's updates have arrived. Otherwise,
		// the old empty tags would pass for agreement, and an update that is still in
		// transit could reach the next test.
		runningMembers().forEach(TestMember::resetTags);
		awaitAgreement();
		if (this.instanceCount > 0) {
			poll(DEFAULT_AGREEMENT_TIMEOUT).alias("readiness of the instances").untilAsserted(this::requireReadiness);
		}
		this.events.clear();
	}

	private void requireReadiness() {
		List<ConfigurableApplicationContext> applications = new ArrayList<>(instanceContexts());
		applications.add(this.context);
		if (ClassUtils.isPresent("io.membership.jobs.Job", getClass().getClassLoader())) {
			JobReadiness.require(applications, this.members.size() + 1);
		}
		if (ClassUtils.isPresent("io.membership.channel.ReplicatedMap", getClass().getClassLoader())) {
			MapReadiness.require(applications);
		}
	}

	/** Stops the members without notifying the cluster. */
	@Override
	public void stop() {
		this.running = false;
		runningMembers().toList().forEach(TestMember::crash);
		this.instances.forEach(ApplicationInstance::deleteFiles);
		this.instances.clear();
		this.members.clear();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** Keeps running while the context is cached, as the application's member does. */
	@Override
	public boolean isPauseable() {
		return false;
	}

	/** Starts after the application's member and stops before it. */
	@Override
	public int getPhase() {
		return LifecyclePhases.AFTER_MODULES;
	}

	/**
	 * Returns the members other than the application's.
	 * @return all members, including those that are not running
	 */
	public List<TestMember> otherMembers() {
		startInstancesOnce();
		return List.copyOf(this.members.values());
	}

	/**
	 * Returns a member by its name.
	 * @param name for example {@code member-1} or {@code instance-1}
	 * @return the member
	 * @throws IllegalArgumentException if there is none of that name
	 */
	public TestMember member(String name) {
		startInstancesOnce();
		return Optional.ofNullable(this.members.get(name))
			.orElseThrow(() -> new IllegalArgumentException(
					"There is no member '" + name + "', but there are " + this.members.keySet()));
	}

	/**
	 * Separates some members from the others and from the application: nothing gets from
	 * one side to the other. Replaces an earlier partition.
	 * @param names the members of one side
	 */
	public void partition(String... names) {
		this.transportFactory.partition(Stream.of(names).map((name) -> member(name).address()).toList());
	}

	/** Ends a partition, and lets the members join each other again. */
	public void heal() {
		if (this.transportFactory.heal()) {
			runningMembers().toList().forEach(TestMember::rejoin);
		}
	}

	/**
	 * Waits for at most 30 seconds until the members agree.
	 * @see #awaitAgreement(Duration)
	 */
	public void awaitAgreement() {
		awaitAgreement(DEFAULT_AGREEMENT_TIMEOUT);
	}

	/**
	 * Waits until the application and every running member see exactly the running
	 * members of their side of a partition alive and suspect none of them, and until the
	 * application has published its events about that and about their tags. The view of a
	 * test member that is alone on its side is ignored.
	 * @param limit longest time to wait
	 * @throws org.awaitility.core.ConditionTimeoutException if they do not agree in time;
	 * its message lists the disagreements
	 */
	public void awaitAgreement(Duration limit) {
		startInstancesOnce();
		poll(limit).alias("agreement of the application and all running members").untilAsserted(this::requireAgreement);
	}

	static ConditionFactory poll(Duration limit) {
		// Awaitility rejects a limit of zero.
		ConditionFactory wait = Awaitility.await().atMost(limit.isZero() ? POLL_INTERVAL : limit);
		return wait.pollInSameThread().pollDelay(Duration.ZERO).pollInterval(POLL_INTERVAL);
	}

	private void requireAgreement() {
		List<String> problems = new ArrayList<>();
		collectViewProblems("the application", applicationCluster(), applicationAddress(), problems);
		runningMembers()
			.forEach((member) -> collectViewProblems(member.name(), member.cluster(), member.address(), problems));
		applicationCluster().allMembers()
			.stream()
			.filter((member) -> this.members.containsKey(member.name()) && !isLatestChangePublished(member))
			.forEach((member) -> problems.add("the application has not published that " + member + " changed"));
		if (!problems.isEmpty()) {
			throw new AssertionError(String.join("\n", problems));
		}
	}

	private void collectViewProblems(String who, Cluster cluster, InetSocketAddress address, List<String> problems) {
		Set<String> expected = Stream
			.concat(Stream.of(applicationCluster().config().memberlist().name())
				.filter((name) -> this.transportFactory.isReachable(address, applicationAddress())),
					runningMembers().filter((member) -> this.transportFactory.isReachable(address, member.address()))
						.map(TestMember::name))
			.collect(Collectors.toCollection(TreeSet::new));
		// Do not wait for an isolated test member. Its failed probes worsen its local
		// health score, so it can take a minute to declare its peers failed.
		if (expected.size() == 1 && !address.equals(applicationAddress())) {
			return;
		}
		List<ClusterMember> seen = cluster.allMembers();
		Set<String> present = seen.stream()
			.filter(ClusterMember::isPresent)
			.map(ClusterMember::name)
			.collect(Collectors.toCollection(TreeSet::new));
		if (!present.equals(expected) || seen.stream()
			.anyMatch((member) -> MemberDetails.of(member).suspect() || member.status() == MemberStatus.LEAVING)) {
			problems.add(who + " should see " + expected + " alive, but sees " + seen);
		}
	}

	private boolean isLatestChangePublished(ClusterMember member) {
		MemberEvent latest = this.events.latestMemberEvent(member.name()).orElse(null);
		if (latest == null) {
			return false;
		}
		boolean gone = latest instanceof MemberFailedEvent || latest instanceof MemberLeftEvent
				|| latest instanceof MemberReapedEvent;
		// After a quick restart, the latest event may still be about the previous run. A
		// run ID is the start time of the run, so an event from before it is stale.
		TestMember actual = member(member.name());
		boolean stale = member.isPresent() && actual.isRunning()
				&& (latest.getMember().since().toEpochMilli() < actual.cluster().runId()
						|| !latest.getMember().tags().equals(actual.cluster().tags()));
		return gone != member.isPresent() && !stale;
	}

	private Stream<TestMember> runningMembers() {
		return this.members.values().stream().filter(TestMember::isRunning);
	}

	private Cluster applicationCluster() {
		ClusterRuntime runtime = this.applicationRuntime.getIfAvailable();
		if (runtime == null || runtime.node().cluster().isEmpty()) {
			throw new IllegalStateException("@AutoConfigureMembership requires membership.protocol=serf, "
					+ "membership.enabled=true and the auto-configuration of the starter");
		}
		return runtime.cluster();
	}

	private InetSocketAddress applicationAddress() {
		return applicationCluster().memberlist().localMember().address();
	}

	@Override
	public String toString() {
		return "TestCluster" + this.members.keySet();
	}

}
