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

	private static final String SERVICE_NAME = "orders.test";

	/** Enough for the members that start together. */
	private static final int FUTURE_HOSTS = 6;

	private final Source source;

	private final SimulatedNames names;

	/** Whether each address is listed. Its position is the number of its host name. */
	private final Map<InetSocketAddress, BooleanSupplier> members = new LinkedHashMap<>();

	/** The addresses that now belong to another cluster. */
	private final List<InetSocketAddress> abandoned = new ArrayList<>();

	/** What is listed during a fault, or {@code null}. */
	private List<InetSocketAddress> replacement;

	private boolean replacementListsNew;

	private boolean failing;

	/** Must be created before the first member starts. */
	Seeds(Simulation simulation, Source source) {
		this.source = source;
		this.names = new SimulatedNames(simulation::now);
		InternalSimulation.of(simulation).resolveHostsWith(() -> {
			SimulatedNames.Cache cache = this.names.newCache();
			return (host) -> cache.resolve(updated(host));
		}, (host) -> this.names.resolve(updated(host)));
	}

	MemberlistConfig applyTo(MemberlistConfig config, InetSocketAddress self) {
		return config.withSeeds((seeds) -> switch (this.source) {
			case PROVIDER -> seeds.withProvider(() -> format(query().stream()));
			case TABLE -> seeds.withProvider(new Table(self));
			case SERVICE -> seeds.withAddresses(List.of(SERVICE_NAME + ":" + self.getPort()));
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
			.mapToObj(Seeds::hostName);
	}

	private static String hostName(int number) {
		return "host-" + number + ".test";
	}

	/** Updates the records of a name before it is resolved. */
	private String updated(String host) {
		List<InetSocketAddress> all = List.copyOf(this.members.keySet());
		this.names.set(host,
				listed().stream()
					.filter((address) -> host.equals(SERVICE_NAME) || host.equals(hostName(all.indexOf(address))))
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
