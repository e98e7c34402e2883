package io.membership.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.TransportFactory;
import io.membership.testing.SeenMember;
import io.membership.testing.SerfAgent;
import org.awaitility.Awaitility;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A guest goes and returns in a cluster of two Serf agents and a member of this library.
 * All three are told of one departure and one return, and later see the guest crash as a
 * failure.
 */
final class MixedReturnScenario implements AutoCloseable {

	/** How the guest goes. */
	enum Departure {

		LEAVE, KILL, KILL_AND_FORCED_LEAVE,
		/** For members of this library that return at their address. */
		PARTITION_AND_FORCED_LEAVE

	}

	private static final String GUEST = "guest";

	/** What an agent logs of the guest. */
	private static final Pattern LOGGED = Pattern.compile("EventMember(Join|Leave|Failed): " + GUEST + "\\b");

	/** Time in which a wrong accusation of the returned guest would end. */
	private static final Duration QUIET = Duration.ofSeconds(35);

	/**
	 * What Serf agents may report of another agent that returns at another address. It
	 * begins with incarnation 1 again, and agents accept that because the address is new.
	 * So a delayed message about its former life takes the new one for dead, until the
	 * agent refutes it. Members of this library do not report that.
	 */
	private static final String STALE = "(failed join )?";

	private final Departure departure;

	private final Duration away;

	private final boolean moves;

	private final boolean agentReturns;

	/** Time between the exchanges of the members of this library. */
	private final Duration pushPull;

	private final Path folder;

	private final TransportFactory transports;

	/** The network of the guest, if it is a member of this library. */
	private final LossyTransports line;

	private final List<SerfAgent> agents = new ArrayList<>();

	private final List<Cluster> clusters = new ArrayList<>();

	private final List<String> told = new CopyOnWriteArrayList<>();

	/**
	 * Describes a run.
	 * @param departure how the guest goes
	 * @param away how long it is away
	 * @param moves whether it returns on another port
	 * @param agentReturns whether the guest is a Serf agent
	 * @param pushPull time between exchanges of the members of this library
	 * @param folder the folder for the files of the agents
	 * @param transports binds the sockets of the members of this library
	 */
	MixedReturnScenario(Departure departure, Duration away, boolean moves, boolean agentReturns, Duration pushPull,
			Path folder, TransportFactory transports) {
		this.departure = departure;
		this.away = away;
		this.moves = moves;
		this.agentReturns = agentReturns;
		this.pushPull = pushPull;
		this.folder = folder;
		this.transports = transports;
		this.line = new LossyTransports(transports);
	}

	void play() {
		SerfAgent one = agent("one", Map.of());
		SerfAgent two = agent("two", Map.of("start_join", List.of(one.address())));
		Cluster java = member("java", 0, this.transports);
		java.subscribe(this::received);
		result(java.join(List.of(one.address()), false), "the join");
		Guest guest = this.agentReturns ? new AgentGuest(one.address()) : new OwnGuest(one.address());
		guest.start();
		awaitGuest(java, one, two, "alive", guest.address());
		int logOfOne = one.log().length();
		int logOfTwo = two.log().length();
		this.told.clear();

		boolean partition = this.departure == Departure.PARTITION_AND_FORCED_LEAVE;
		if (partition) {
			this.line.partition(true);
		}
		else {
			guest.depart(this.departure == Departure.LEAVE);
		}
		if (partition || this.departure == Departure.KILL_AND_FORCED_LEAVE) {
			two.serf().run("force-leave", GUEST);
		}
		pass(this.away);
		if (this.moves && this.agentReturns && this.departure != Departure.LEAVE) {
			// a Serf agent ends if it loses the vote against its own former address
			awaitGuest(java, one, two, (this.departure == Departure.KILL) ? "failed" : "left", guest.address());
		}
		if (partition) {
			this.line.partition(false);
		}
		else {
			guest.comeBack(this.moves);
		}
		awaitGuest(java, one, two, "alive", guest.address());
		pass(QUIET);
		awaitGuest(java, one, two, "alive", guest.address());
		String once = "((failed )?(leave )?join )?";
		assertThat(String.join(" ", this.told) + " ").as("%s: told to the member", this).matches(" |" + once);
		String atAgents = once + (this.agentReturns && this.moves ? STALE : "");
		assertThat(logged(one, logOfOne)).as("%s: told to agent one", this).matches(atAgents);
		assertThat(logged(two, logOfTwo)).as("%s: told to agent two", this).matches(atAgents);

		guest.depart(false);
		awaitGuest(java, one, two, "failed", guest.address());
	}

	private void received(SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change && !change.statusOnly()) {
			change.members()
				.stream()
				.filter((member) -> member.name().equals(GUEST))
				.forEach((member) -> this.told.add(change.type().serfName().replace("member-", "")));
		}
	}

	private void awaitGuest(Cluster java, SerfAgent one, SerfAgent two, String status, String address) {
		eventually(() -> {
			ClusterMember seen = java.member(GUEST).orElse(null);
			assertThat(seen).as("%s: java sees", this).isNotNull();
			assertThat(seen.status().serfName() + " " + Addresses.format(seen.address())).as("%s: java sees", this)
				.isEqualTo(status + " " + address);
			for (SerfAgent agent : List.of(one, two)) {
				SeenMember other = agent.members().get(GUEST);
				assertThat(other).as("%s: %s sees", this, agent.name()).isNotNull();
				assertThat(other.status() + " " + other.address()).as("%s: %s sees", this, agent.name())
					.isEqualTo(status + " " + address);
			}
		});
	}

	private static String logged(SerfAgent agent, int from) {
		Matcher matcher = LOGGED.matcher(agent.log().substring(from));
		StringBuilder text = new StringBuilder();
		while (matcher.find()) {
			text.append(matcher.group(1).toLowerCase(Locale.ROOT)).append(' ');
		}
		return text.toString();
	}

	/** Lets a time pass that belongs to the scenario. */
	private static void pass(Duration time) {
		if (!time.isZero()) {
			Awaitility.await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
		}
	}

	private SerfAgent agent(String name, Map<String, Object> config) {
		return start(new SerfAgent(this.folder, name, config));
	}

	private SerfAgent start(SerfAgent agent) {
		this.agents.add(agent);
		agent.start();
		return agent;
	}

	/** Starts a member of this library, at any free port if the port is 0. */
	private Cluster member(String name, int port, TransportFactory sockets) {
		MemberlistConfig gossip = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(port))
			.withPushPull((exchange) -> exchange.withInterval(this.pushPull));
		Cluster cluster = InternalCluster.create(ClusterConfig.of(gossip), sockets);
		this.clusters.add(cluster);
		try {
			cluster.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return cluster;
	}

	@Override
	public void close() {
		this.agents.forEach(SerfAgent::close);
		this.clusters.forEach(Cluster::close);
	}

	@Override
	public String toString() {
		return this.departure + ", back after " + this.away.toSeconds() + " s" + (this.moves ? " on another port" : "")
				+ (this.agentReturns ? ", an agent" : ", a member of this library") + ", exchanges every "
				+ this.pushPull.toSeconds() + " s";
	}

	/** The member that goes and returns. */
	private interface Guest {

		void start();

		void depart(boolean leaves);

		void comeBack(boolean moves);

		String address();

	}

	private final class AgentGuest implements Guest {

		private final Map<String, Object> config;

		private SerfAgent agent;

		AgentGuest(String seed) {
			this.config = Map.of("start_join", List.of(seed));
			this.agent = new SerfAgent(MixedReturnScenario.this.folder, GUEST, this.config);
		}

		@Override
		public void start() {
			MixedReturnScenario.this.start(this.agent);
		}

		@Override
		public void depart(boolean leaves) {
			if (leaves) {
				this.agent.process().allowExit();
				this.agent.serf().run("leave");
				this.agent.process().awaitExit();
			}
			else {
				this.agent.kill();
			}
		}

		@Override
		public void comeBack(boolean moves) {
			this.agent = moves ? new SerfAgent(MixedReturnScenario.this.folder, GUEST, this.config)
					: new SerfAgent(MixedReturnScenario.this.folder, this.agent, this.config);
			start();
		}

		@Override
		public String address() {
			return this.agent.address();
		}

	}

	private final class OwnGuest implements Guest {

		private final String seed;

		private Cluster cluster;

		OwnGuest(String seed) {
			this.seed = seed;
			this.cluster = member(GUEST, 0, MixedReturnScenario.this.line);
		}

		@Override
		public void start() {
			result(this.cluster.join(List.of(this.seed), false), "the join of the guest");
		}

		@Override
		public void depart(boolean leaves) {
			if (leaves) {
				result(this.cluster.leave(), "the leave of the guest");
			}
			result(this.cluster.shutdown(), "the end of the guest");
		}

		@Override
		public void comeBack(boolean moves) {
			this.cluster = member(GUEST, moves ? 0 : this.cluster.memberlist().localMember().address().getPort(),
					MixedReturnScenario.this.line);
			start();
		}

		@Override
		public String address() {
			return Addresses.format(this.cluster.memberlist().localMember().address());
		}

	}

}
