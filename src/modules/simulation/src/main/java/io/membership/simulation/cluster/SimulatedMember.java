package io.membership.simulation.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.UserDelegate;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.NodeFaults;
import io.membership.simulation.internal.Descriptions;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link SimulatedCluster}. It keeps its name and address across restarts
 * and records the events that it receives.
 * <p>
 * A member runs either a {@link Cluster} (the Serf protocol) or a plain
 * {@link Memberlist}. A plain member has no tags, user events or queries: methods that
 * involve them or Serf's types, as well as {@link #view} and {@link #changesOf}, throw an
 * {@link IllegalStateException}.
 * <p>
 * Not thread-safe, as everything in a simulation.
 *
 * @since 0.1.0
 */
public final class SimulatedMember {

	private final SimulatedCluster simulatedCluster;

	private final String name;

	private final InetSocketAddress address;

	private final Function<SimulatedMember, MemberProcess> processFactory;

	private final List<SerfEvent> events = new ArrayList<>();

	private final List<MemberlistEvent> memberEvents = new ArrayList<>();

	private final List<byte[]> messages = new ArrayList<>();

	private MemberProcess process;

	private boolean started;

	private boolean crashed;

	private Duration pausedUntil = Duration.ZERO;

	private Consumer<SerfEvent> listener = (event) -> {
	};

	private Consumer<ReceivedQuery> queryHandler = (query) -> {
	};

	private SimulatedMember(SimulatedCluster simulatedCluster, String name, InetSocketAddress address,
			Function<SimulatedMember, MemberProcess> processFactory) {
		this.simulatedCluster = simulatedCluster;
		this.name = name;
		this.address = address;
		this.processFactory = processFactory;
		this.process = processFactory.apply(this);
	}

	static SimulatedMember createSerfMember(SimulatedCluster world, InetSocketAddress address, ClusterConfig config) {
		return new SimulatedMember(world, config.memberlist().name(), address,
				(member) -> new SerfProcess(InternalCluster.create(
						(config.snapshot().path() != null) ? config
								: config.withMemberlist(SimulatedMember::withoutGraceIfSeedless),
						world.transportFactory()), member::onSerfEvent));
	}

	static SimulatedMember createMemberlistMember(SimulatedCluster world, InetSocketAddress address,
			MemberlistConfig config, Delegates delegates) {
		return new SimulatedMember(world, config.name(), address, (member) -> new MemberlistProcess(InternalMemberlist
			.create(withoutGraceIfSeedless(config), member.withRecording(delegates), world.transportFactory())));
	}

	/**
	 * A test joins a member without seeds itself, so the member need not wait for one.
	 */
	private static MemberlistConfig withoutGraceIfSeedless(MemberlistConfig config) {
		return config.seeds().isEmpty() ? config.withSeeds((seeds) -> seeds.withGrace(Duration.ZERO)) : config;
	}

	private void onSerfEvent(SerfEvent event) {
		this.events.add(event);
		this.simulatedCluster.addToTimeline(name(), event);
		try {
			if (event instanceof SerfEvent.Query asked) {
				this.queryHandler.accept(asked.query());
			}
			this.listener.accept(event);
		}
		catch (Throwable ex) {
			// Fail the simulation. The member would only log a listener's exception, even
			// a failed assertion.
			InternalSimulation.of(this.simulatedCluster.simulation()).recordFailure(ex);
		}
	}

	private Delegates withRecording(Delegates delegates) {
		Delegates recording = delegates;
		if (delegates.events() == null) {
			recording = recording.withEvents((event) -> {
				this.memberEvents.add(event);
				this.simulatedCluster.addToTimeline(name(), event);
			});
		}
		if (delegates.user() == null) {
			recording = recording.withUser(new UserDelegate() {

				@Override
				public void message(byte[] message) {
					SimulatedMember.this.messages.add(message);
				}

			});
		}
		return recording;
	}

	/**
	 * Starts the member without joining it. A member that was stopped or has crashed
	 * starts as a new process with the same settings at the same address.
	 * @return this member
	 */
	public SimulatedMember start() {
		if (isRunning()) {
			throw new IllegalStateException(name() + " is already running");
		}
		if (this.started) {
			this.process = this.processFactory.apply(this);
		}
		this.simulatedCluster.addToTimeline(name(), "starts");
		try {
			this.process.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.started = true;
		this.crashed = false;
		this.pausedUntil = Duration.ZERO;
		return this;
	}

	/**
	 * Starts the member again and joins it through the running members. As with
	 * {@link #join}, it receives recent user events again.
	 */
	public void restart() {
		start();
		List<String> others = this.simulatedCluster.members()
			.stream()
			.filter((other) -> other != this && other.isRunning())
			.map(SimulatedMember::joinAddress)
			.toList();
		if (!others.isEmpty()) {
			this.process.join(others);
		}
	}

	/**
	 * Joins through other members. Unlike a new member that joins its seeds, it also
	 * receives the recent user events.
	 * @param others the other members
	 * @return the result, which completes as virtual time passes
	 */
	public CompletableFuture<JoinResult> join(SimulatedMember... others) {
		this.simulatedCluster.addToTimeline(name(),
				"joins " + Arrays.stream(others).map(SimulatedMember::name).collect(Collectors.joining(", ")));
		return this.process.join(Arrays.stream(others).map(SimulatedMember::joinAddress).toList());
	}

	/**
	 * Leaves the cluster and shuts the member down gracefully. Virtual time passes
	 * meanwhile.
	 */
	public void stop() {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "leaves");
		this.simulatedCluster.await(this.process.leave());
		this.simulatedCluster.await(this.process.shutdown());
	}

	/** Kills the process of the member without notifying the others. */
	public void crash() {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "crashes");
		faults().crash();
		this.crashed = true;
	}

	/**
	 * Stops the process of the member for a while, as a long garbage collection does.
	 * @param duration from now, in virtual time
	 */
	public void pause(Duration duration) {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "pauses for " + Descriptions.of(duration));
		faults().pause(duration);
		this.pausedUntil = this.simulatedCluster.now().plus(duration);
	}

	/**
	 * Replaces the tags of the member. Virtual time passes until they are announced.
	 * @param tags all tags
	 */
	public void setTags(Map<String, String> tags) {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "sets its tags to " + tags);
		this.simulatedCluster.await(cluster().replaceTags(tags));
	}

	/**
	 * Sends a user event to the cluster. Virtual time passes until it is queued.
	 * @param event name of the event
	 * @param payload its payload, sent in UTF-8
	 */
	public void sendEvent(String event, String payload) {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "sends the event '" + event + "'");
		this.simulatedCluster.await(cluster().publish(event, payload.getBytes(StandardCharsets.UTF_8), false));
	}

	/**
	 * Sends a query to the whole cluster. Virtual time passes until the query has ended.
	 * @param query name of the query
	 * @param payload its payload, sent in UTF-8
	 * @return the answers in UTF-8 by the names of the members
	 */
	public Map<String, String> query(String query, String payload) {
		requireRunning();
		this.simulatedCluster.addToTimeline(name(), "asks '" + query + "'");
		QueryListener ignored = new QueryListener() {
		};
		return this.simulatedCluster
			.await(cluster().query(QueryRequest.of(query, payload.getBytes(StandardCharsets.UTF_8)), ignored).result())
			.answers()
			.stream()
			.collect(Collectors.toMap(QueryAnswer::from,
					(answer) -> new String(answer.payload(), StandardCharsets.UTF_8)));
	}

	/**
	 * Sets how the member answers queries from now on.
	 * @param answer called for each query, which it may answer
	 */
	public void onQuery(Consumer<ReceivedQuery> answer) {
		requireSerf();
		this.queryHandler = answer;
	}

	/**
	 * Sets a listener that, unlike a subscription to {@link #cluster()}, survives
	 * restarts.
	 * @param listener called for each event, after the event has been recorded
	 */
	public void onEvent(Consumer<SerfEvent> listener) {
		requireSerf();
		this.listener = listener;
	}

	/**
	 * Returns the name of the member.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Returns the address of the member.
	 * @return the address, the same after a restart
	 */
	public InetSocketAddress address() {
		return this.address;
	}

	/**
	 * Returns the address in the format of joins and seed lists.
	 * @return {@code host:port}
	 */
	public String joinAddress() {
		return Addresses.format(this.address);
	}

	/**
	 * Returns the underlying {@link Cluster}, for operations that this class does not
	 * offer. A restart replaces it.
	 * @return the cluster as this member sees it
	 */
	public Cluster cluster() {
		return requireSerf().cluster();
	}

	/**
	 * Returns the gossip layer of the current process, with either protocol.
	 * @return the memberlist, which a restart replaces
	 */
	public Memberlist memberlist() {
		return this.process.memberlist();
	}

	MemberProcess process() {
		return this.process;
	}

	/**
	 * Returns the faults of the member's process, such as slowness.
	 * @return the faults, until the member ends
	 */
	public NodeFaults faults() {
		return this.simulatedCluster.simulation().node(this.address);
	}

	/**
	 * Returns whether the member runs.
	 * @return {@code true} from the start until it is shut down or crashes
	 */
	public boolean isRunning() {
		return !this.crashed && memberlist().isRunning();
	}

	/** Whether the member runs and takes part, so that others should see it alive. */
	boolean isResponsive() {
		return isRunning() && this.simulatedCluster.now().compareTo(this.pausedUntil) >= 0;
	}

	/**
	 * Returns the events that the listener of the member has received.
	 * @return the events in order, including those from before a restart
	 */
	public List<SerfEvent> events() {
		requireSerf();
		return Collections.unmodifiableList(this.events);
	}

	/**
	 * Returns the events that a plain memberlist member has received.
	 * @return the events in order, including those from before a restart
	 */
	public List<MemberlistEvent> memberEvents() {
		requireMemberlistProtocol();
		return Collections.unmodifiableList(this.memberEvents);
	}

	/**
	 * Returns the events about another member that a plain memberlist member has
	 * received.
	 * @param other name of the other member
	 * @return the types of the events in order
	 */
	public List<MemberChange> memberEvents(String other) {
		return memberEvents().stream()
			.filter((event) -> event.member().name().equals(other))
			.map(MemberlistEvent::type)
			.toList();
	}

	/**
	 * Returns the user messages that a plain memberlist member has received.
	 * @return the messages in order
	 */
	public List<byte[]> messages() {
		requireMemberlistProtocol();
		return Collections.unmodifiableList(this.messages);
	}

	/** Clears the recorded events. */
	public void clearEvents() {
		this.events.clear();
		this.memberEvents.clear();
	}

	/**
	 * Returns the changes of another member that this one has seen, except for suspicions
	 * and recoveries.
	 * @param other name of the other member
	 * @return the kinds of the changes in order
	 */
	public List<MemberChange> changesOf(String other) {
		return events().stream()
			.filter(SerfEvent.MembersChanged.class::isInstance)
			.map(SerfEvent.MembersChanged.class::cast)
			.filter((event) -> event.members().stream().anyMatch((member) -> member.name().equals(other)))
			.map(SerfEvent.MembersChanged::type)
			.filter((type) -> !type.isSuspicion())
			.toList();
	}

	/**
	 * Returns the user events that this member has received.
	 * @return each as {@code name=payload}, in order
	 */
	public List<String> userEvents() {
		return events().stream()
			.filter(SerfEvent.User.class::isInstance)
			.map(SerfEvent.User.class::cast)
			.map((event) -> event.name() + "=" + new String(event.payload(), StandardCharsets.UTF_8))
			.toList();
	}

	/**
	 * Looks up a member as this one sees it.
	 * @param other name of the member
	 * @return the member, or empty if this one does not know it
	 */
	public Optional<ClusterMember> view(String other) {
		return cluster().member(other);
	}

	/**
	 * Returns the status of a member as this one sees it.
	 * @param other name of the member
	 * @return the status, or {@code null} if this one does not know the member
	 */
	public @Nullable MemberStatus statusOf(String other) {
		Optional<MemberStatus> status = (this.process instanceof SerfProcess) ? view(other).map(ClusterMember::status)
				: memberlist().gossipMember(other).map(Member::status);
		return status.orElse(null);
	}

	/**
	 * Returns the members that this one sees alive, including those that it suspects.
	 * @return the names, sorted, with its own
	 */
	public Set<String> alive() {
		return this.process.aliveMemberNames();
	}

	private SerfProcess requireSerf() {
		if (this.process instanceof SerfProcess serf) {
			return serf;
		}
		throw new IllegalStateException(name() + " uses the memberlist protocol, but this method requires Serf");
	}

	private void requireMemberlistProtocol() {
		if (this.process instanceof SerfProcess) {
			throw new IllegalStateException(name() + " uses the Serf protocol, but this method requires memberlist");
		}
	}

	private void requireRunning() {
		if (!isRunning()) {
			throw new IllegalStateException(name() + " is not running");
		}
	}

	@Override
	public String toString() {
		return name();
	}

}
