package io.membership.repository.monitoring;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.membership.Keyring;
import io.membership.Subscription;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.SerfListener;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.Network;
import io.membership.simulation.Simulation;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.jspecify.annotations.Nullable;

/**
 * Instances of an encrypted application in the simulator, and what each logs at the
 * default level. They are addressed by number, and find each other as through DNS.
 */
final class Deployment implements AutoCloseable {

	private final SimulatedCluster cluster = SimulatedCluster.of(0).start();

	private final Map<Integer, Instance> running = new TreeMap<>();

	private final MemberLogs logs = new MemberLogs(this.cluster.simulation());

	private UnaryOperator<ClusterConfig> settings = UnaryOperator.identity();

	private int quorumSize = 1;

	private @Nullable Duration certificateValidity;

	private BiConsumer<Integer, Instance> stopListener = (number, instance) -> {
	};

	static String nameOf(int number) {
		return "node-" + number;
	}

	static InetSocketAddress addressOf(int number) {
		return new InetSocketAddress("10.0.0." + number, 7946);
	}

	static byte[] createKey(int number) {
		return ByteBuffer.allocate(32).putInt(number).array();
	}

	static UnaryOperator<MemberlistConfig> withKeys(int... numbers) {
		return (config) -> config.withEncryption((encryption) -> encryption
			.withKeyring(Keyring.of(IntStream.of(numbers).mapToObj(Deployment::createKey).toList())));
	}

	static UnaryOperator<MemberlistConfig> withAdvertisedAddress(String address) {
		return (config) -> config
			.withNetwork((network) -> network.withAdvertiseAddress(new InetSocketAddress(address, 0).getAddress()));
	}

	/** Sets the configuration of the instances that start from now on. */
	void configure(UnaryOperator<ClusterConfig> settings) {
		this.settings = settings;
	}

	void setQuorumSize(int quorumSize) {
		this.quorumSize = quorumSize;
	}

	/** Stands in for a certificate, because the simulator has no TLS. */
	void setCertificateValidity(Duration remaining) {
		this.certificateValidity = remaining;
	}

	void onGracefulStop(BiConsumer<Integer, Instance> listener) {
		this.stopListener = listener;
	}

	void startAll(int count) {
		for (int number = 1; number <= count; number++) {
			start(number);
			advanceSeconds(1);
		}
	}

	void start(int number) {
		start(number, UnaryOperator.identity());
	}

	void start(int number, UnaryOperator<MemberlistConfig> overrides) {
		SimulatedMember member = this.cluster.create(nameOf(number), addressOf(number),
				(config) -> this.settings.apply(config.withMemberlist(this::applyDefaults)).withMemberlist(overrides));
		Instance instance = new Instance(member, this.quorumSize);
		if (this.certificateValidity != null) {
			instance.addMeters((registry) -> registry.gauge("membership.certificate.expiry.seconds", this,
					(it) -> it.certificateValidity.toSeconds()));
		}
		this.running.put(number, instance);
		this.logs.runAs(addressOf(number), instance::start);
	}

	private MemberlistConfig applyDefaults(MemberlistConfig config) {
		return withKeys(1).apply(config)
			.withLabel("shop")
			.withSeeds((seeds) -> seeds
				.withProvider(() -> this.running.values().stream().map((it) -> it.member().joinAddress()).toList()));
	}

	void stopMember(int number) {
		if (member(number).isRunning()) {
			this.logs.runAs(addressOf(number), member(number)::stop);
		}
	}

	void stop(int number) {
		stopMember(number);
		this.stopListener.accept(number, this.running.remove(number));
	}

	void restart(int number) {
		restart(number, UnaryOperator.identity());
	}

	void restart(int number, UnaryOperator<MemberlistConfig> overrides) {
		stop(number);
		advanceSeconds(20);
		start(number, overrides);
	}

	void kill(int number) {
		this.running.remove(number).member().crash();
	}

	/** Cuts the network between these instances and all others. */
	void isolate(int... numbers) {
		network().partition(List.of(IntStream.of(numbers).mapToObj(Deployment::addressOf).toList()));
	}

	void heal() {
		network().heal();
	}

	void publishEvents(int number, int count) {
		this.logs.runAs(addressOf(number), () -> IntStream.range(0, count)
			.forEach((event) -> member(number).cluster().publish("price-changed", new byte[0], false)));
	}

	/** Adds a listener that never finishes its first user event. */
	void addBlockedListener(int number) {
		Subscription listener = InternalCluster.of(member(number).cluster())
			.subscribePaused("of user events", new PriceListener(), Set.of(SerfEvent.User.class));
		publishEvents(number, 1);
		advanceSeconds(1);
		this.logs.runWithBlockedTasks(listener::resume);
	}

	void advanceSeconds(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	<T> T await(CompletableFuture<T> call) {
		return this.cluster.await(call);
	}

	SimulatedMember member(int number) {
		return this.running.get(number).member();
	}

	Map<Integer, Instance> running() {
		return this.running;
	}

	Simulation simulation() {
		return this.cluster.simulation();
	}

	Network network() {
		return simulation().network();
	}

	MemberLogs logs() {
		return this.logs;
	}

	@Override
	public void close() {
		this.logs.close();
	}

	private static final class PriceListener implements SerfListener {

		@Override
		public void clusterEvent(SerfEvent event) {
		}

	}

}
