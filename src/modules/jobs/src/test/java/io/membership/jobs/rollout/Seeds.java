package io.membership.jobs.rollout;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.SimulatedNames;

/** Lists the members of a deployment, including those that are still starting. */
final class Seeds {

	/** The ways to find the seeds. A rollout picks one for all its members. */
	enum Source {

		/** A provider that lists every member. */
		PROVIDER,

		/** A provider that lists only the others, and knows which rows have expired. */
		TABLE,

		/** One host name for all members, like the headless Service of the chart. */
		SERVICE,

		/** A host name for each member. Some of them do not exist yet. */
		HOSTS

	}

	/** What a starting member can tell about a failing source. */
	enum Outage {

		RECOGNIZED, INCONCLUSIVE, LIKE_A_MISSING_NAME

	}

	/** The endings of host names that the resolvers treat differently. */
	static final List<String> DOMAINS = List.of(".test", ".cluster.local", "");

	/** Enough for the members that start together. */
	private static final int FUTURE_HOSTS = 6;

	private final Source source;

	private final Simulation simulation;

	private final SimulatedNames names;

	/** Whether each address is listed. Its position is the number of its host name. */
	private final Map<InetSocketAddress, BooleanSupplier> members = new LinkedHashMap<>();

	/** The addresses that now belong to another cluster. */
	private final List<InetSocketAddress> abandoned = new ArrayList<>();

	/** What is listed during a fault, or {@code null}. */
	private List<InetSocketAddress> replacement;

	private boolean replacementListsNew;

	private boolean failing;

	private Resolver resolver;

	private String domain;

	/** Must be created before the first member starts. */
	Seeds(Simulation simulation, Source source) {
		this.source = source;
		this.names = new SimulatedNames(simulation::now);
		this.simulation = simulation;
		resolveWith(Resolver.DIRECT, DOMAINS.getFirst());
	}

	void resolveWith(Resolver resolver, String domain) {
		this.resolver = resolver;
		this.domain = domain;
		InternalSimulation.of(this.simulation).resolveHostsWith(() -> {
			SimulatedNames.Cache cache = this.names.newCache();
			return (host) -> cache.resolve(updated(host));
		}, resolver.over((host) -> this.names.resolve(updated(host))));
	}

	/** Returns whether a name that does not exist yet costs no more than the grace. */
	boolean recognizesMissingNames() {
		return !usesNames() || this.resolver != Resolver.SYSTEM_ONLY;
	}

	Outage outage() {
		return !usesNames() ? Outage.RECOGNIZED : switch (this.resolver) {
			case DIRECT, NO_UPSTREAM -> Outage.RECOGNIZED;
			case SYSTEM_ONLY -> Outage.INCONCLUSIVE;
			case DOCKER -> this.domain.isEmpty() ? Outage.LIKE_A_MISSING_NAME : Outage.INCONCLUSIVE;
			case SYSTEMD_RESOLVED -> this.domain.equals(".test") ? Outage.RECOGNIZED : Outage.LIKE_A_MISSING_NAME;
		};
	}

	private boolean usesNames() {
		return this.source == Source.SERVICE || this.source == Source.HOSTS;
	}

	MemberlistConfig applyTo(MemberlistConfig config, InetSocketAddress self) {
		return config.withSeeds((seeds) -> switch (this.source) {
			case PROVIDER -> seeds.withProvider(() -> format(query().stream()));
			case TABLE -> seeds.withProvider(new Table(self));
			case SERVICE -> seeds.withAddresses(List.of(serviceName() + ":" + self.getPort()));
			case HOSTS -> seeds.withAddresses(hostNames().map((host) -> host + ":" + self.getPort()).toList());
		});
	}

	void register(InetSocketAddress address, BooleanSupplier listed) {
		this.members.put(address, listed);
		if (this.replacement != null && this.replacementListsNew) {
			this.replacement.add(address);
		}
	}

	void addForGood(InetSocketAddress foreign) {
		register(foreign, () -> true);
		this.abandoned.add(foreign);
	}

	/**
	 * Lists other addresses until {@link #restore()}.
	 * @param listsNew whether the members that start meanwhile are listed too
	 */
	void replace(List<InetSocketAddress> addresses, boolean listsNew) {
		addresses.forEach((address) -> register(address, () -> false));
		this.replacement = new ArrayList<>(addresses);
		this.replacementListsNew = listsNew;
	}

	void restore() {
		this.replacement = null;
	}

	void setFailing(boolean failing) {
		this.failing = failing;
		this.names.setFailing(failing);
	}

	private List<InetSocketAddress> listed() {
		return (this.replacement != null) ? this.replacement
				: this.members.keySet().stream().filter(this::isCurrent).toList();
	}

	private boolean isCurrent(InetSocketAddress address) {
		return this.members.get(address).getAsBoolean();
	}

	private List<InetSocketAddress> query() throws IOException {
		if (this.failing) {
			throw new IOException("the database is down");
		}
		return listed();
	}

	private Stream<String> hostNames() {
		List<InetSocketAddress> all = List.copyOf(this.members.keySet());
		return IntStream.range(0, all.size() + FUTURE_HOSTS)
			.filter((host) -> host >= all.size() - FUTURE_HOSTS || isCurrent(all.get(host)))
			.mapToObj(this::hostName);
	}

	private String serviceName() {
		return "orders" + this.domain;
	}

	private String hostName(int number) {
		return "host-" + number + this.domain;
	}

	/** Updates the records of a name before it is resolved. */
	private String updated(String host) {
		List<InetSocketAddress> all = List.copyOf(this.members.keySet());
		this.names.set(host,
				listed().stream()
					.filter((address) -> host.equals(serviceName()) || host.equals(hostName(all.indexOf(address))))
					.map(InetSocketAddress::getAddress)
					.toList());
		return host;
	}

	private static List<String> format(Stream<InetSocketAddress> addresses) {
		return addresses.map(Addresses::format).toList();
	}

	private final class Table implements AnnouncingSeedProvider {

		private final InetSocketAddress self;

		Table(InetSocketAddress self) {
			this.self = self;
		}

		@Override
		public List<String> seeds() throws IOException {
			return format(query().stream().filter((address) -> !address.equals(this.self)));
		}

		@Override
		public boolean isExpired(String seed) {
			return format(Seeds.this.abandoned.stream()).contains(seed);
		}

		@Override
		public void announce(String name, InetSocketAddress advertised) {
		}

		@Override
		public void close() {
		}

	}

}
