package io.membership.simulation;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Simulation}. */
final class DefaultSimulation implements InternalSimulation {

	private static final int FIRST_DYNAMIC_PORT = 49152;

	/**
	 * The heap size that nodes see. It is fixed, so that runs do not depend on the JVM.
	 */
	private static final long SIMULATED_HEAP_BYTES = 1L << 30;

	private final long seed;

	private final Seeds seeds;

	private final Timeline timeline;

	private final Map<InetSocketAddress, SimulatedTransport> transportsByAddress = new HashMap<>();

	private final AddressPool addresses = new AddressPool();

	private final Network network;

	private int nextNodeNumber;

	/** Zero for random chunks. */
	private int chunkBytes;

	private UnaryOperator<TransportFactory> transportDecorator = UnaryOperator.identity();

	private Supplier<HostResolver> hostResolvers = () -> InetAddress::getAllByName;

	DefaultSimulation(long seed) {
		this.seed = seed;
		this.seeds = new Seeds(seed);
		this.timeline = new Timeline(seed);
		this.network = new Network(this);
	}

	@Override
	public long seed() {
		return this.seed;
	}

	@Override
	public Duration now() {
		return Duration.ofNanos(this.timeline.now());
	}

	@Override
	public long traceHash() {
		return this.timeline.trace().value();
	}

	@Override
	public long shapeHash() {
		return this.timeline.trace().valueWithoutPayloads();
	}

	@Override
	public long eventCount() {
		return this.timeline.trace().eventCount();
	}

	@Override
	public Network network() {
		return this.network;
	}

	@Override
	public NodeFaults node(InetSocketAddress address) {
		SimulatedTransport transport = this.transportsByAddress.get(address);
		if (transport == null) {
			throw new IllegalArgumentException("No node is bound to " + address);
		}
		return new NodeFaults(transport);
	}

	@Override
	public boolean isBound(InetSocketAddress address) {
		return this.transportsByAddress.containsKey(address);
	}

	@Override
	public RandomGenerator random(String purpose) {
		return this.seeds.deriveRandom("scenario " + purpose);
	}

	@Override
	public InetSocketAddress nextAddress() {
		return this.addresses.nextIpv4();
	}

	@Override
	public InetSocketAddress nextIpv6Address() {
		return this.addresses.nextIpv6();
	}

	@Override
	public TransportFactory transportFactory() {
		TransportFactory decorated = this.transportDecorator.apply(this::bind);
		return new TransportFactory() {

			@Override
			public Transport bind(TransportOptions options) throws IOException {
				return decorated.bind(options);
			}

			@Override
			public HostResolver newHostResolver() {
				return DefaultSimulation.this.hostResolvers.get();
			}

			@Override
			public boolean isSimulated() {
				return true;
			}

			@Override
			public long maxMemory() {
				return SIMULATED_HEAP_BYTES;
			}

		};
	}

	@Override
	public void decorateTransports(UnaryOperator<TransportFactory> decorator) {
		this.transportDecorator = decorator;
	}

	@Override
	public void resolveHostsWith(Supplier<HostResolver> cached, HostResolver fresh) {
		this.hostResolvers = () -> new CachedAndFresh(cached.get(), fresh);
	}

	private Transport bind(TransportOptions options) throws IOException {
		InetSocketAddress wanted = options.bindAddress();
		if (wanted.isUnresolved() || wanted.getAddress().isAnyLocalAddress()) {
			throw new BindException("cannot bind " + wanted + " in a simulation: every node needs a unique IP address");
		}
		InetSocketAddress address = wanted;
		for (int port = FIRST_DYNAMIC_PORT; address.getPort() == 0
				|| (wanted.getPort() == 0 && isBound(address)); port++) {
			address = new InetSocketAddress(wanted.getAddress(), port);
		}
		if (isBound(address)) {
			throw new BindException("cannot bind " + address + ": already in use");
		}
		SimulatedNode node = new SimulatedNode(this, address, this.nextNodeNumber++, options.udpReceiveBufferBytes());
		SimulatedTransport transport = new SimulatedTransport(this, node, options);
		this.transportsByAddress.put(address, transport);
		return transport;
	}

	void unbind(SimulatedTransport transport) {
		this.transportsByAddress.remove(transport.boundAddress(), transport);
	}

	@Nullable SimulatedTransport transportAt(InetSocketAddress address) {
		return this.transportsByAddress.get(address);
	}

	@Override
	public void after(Duration delay, Runnable action) {
		this.timeline.schedule(this.timeline.timeAfter(delay.toNanos()), Timeline.TASK_PHASE, () -> {
			this.timeline.addToTrace(-1, Timeline.SCENARIO_ACTION_TRACE_KIND);
			action.run();
		});
	}

	@Override
	public void afterEachEvent(@Nullable Runnable check) {
		this.timeline.afterEachEvent(check);
	}

	@Override
	public void runFor(Duration duration) {
		runEventsUntil(() -> false, duration);
	}

	@Override
	public boolean runUntil(BooleanSupplier condition, Duration limit) {
		return runEventsUntil(condition, limit);
	}

	private boolean runEventsUntil(BooleanSupplier condition, Duration limit) {
		long end = this.timeline.timeAfter(limit.toNanos());
		if (condition.getAsBoolean()) {
			return true;
		}
		while (this.timeline.hasEventUntil(end)) {
			this.timeline.runNextEvent();
			if (condition.getAsBoolean()) {
				return true;
			}
		}
		this.timeline.skipTo(end);
		return false;
	}

	@Override
	public boolean step() {
		if (!this.timeline.hasEventUntil(Long.MAX_VALUE)) {
			return false;
		}
		this.timeline.runNextEvent();
		return true;
	}

	@Override
	public void keepFailures(boolean keep) {
		this.timeline.setContinueOnFailure(keep);
	}

	@Override
	public void splitWritesInto(int chunkBytes) {
		this.chunkBytes = chunkBytes;
	}

	int chunkBytes() {
		return this.chunkBytes;
	}

	@Override
	public void recordFailure(Throwable cause) {
		this.timeline.recordFailure(cause);
	}

	@Override
	public List<Throwable> takeFailures() {
		return this.timeline.takeFailures();
	}

	Timeline timeline() {
		return this.timeline;
	}

	Seeds seeds() {
		return this.seeds;
	}

	@Override
	public String toString() {
		return this.timeline.toString();
	}

	private record CachedAndFresh(HostResolver cached, HostResolver fresh) implements HostResolver {

		@Override
		public InetAddress[] resolve(String host) throws IOException {
			return this.cached.resolve(host);
		}

		@Override
		public InetAddress[] resolveFresh(String host) throws IOException {
			return this.fresh.resolveFresh(host);
		}

		@Override
		public List<InetAddress> askNameServer(String host) {
			return this.fresh.askNameServer(host);
		}

	}

}
