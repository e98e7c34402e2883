package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.ConsensusEngine.VoterStart;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.voter.ReplicatedTable;
import io.membership.testing.Ports;
import org.apache.ratis.conf.RaftProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;

import static io.membership.testing.Eventually.await;

/** Voters in this JVM, with their storage below a directory. */
final class Voters implements AutoCloseable {

	/** Others reach a voter through its port. */
	private final Map<String, DeafPort> ports = new ConcurrentHashMap<>();

	private final RatisEngine engine;

	private final Path directory;

	private final VoterGroup group;

	private final Map<String, ConsensusVoter> running = new TreeMap<>();

	private volatile long skippedNanos;

	Voters(Path directory, int count) {
		this(directory, count, null, (properties) -> {
		});
	}

	Voters(Path directory, int count, @Nullable SslBundle ssl, Consumer<RaftProperties> customizer) {
		this(directory, count, ssl, customizer, Clock.systemUTC());
	}

	Voters(Path directory, int count, @Nullable SslBundle ssl, Consumer<RaftProperties> customizer, Clock clock) {
		this.directory = directory;
		this.engine = new RatisEngine(
				new RatisSettings(this::find, Duration.ofMillis(500), Duration.ofSeconds(2), ssl, customizer), clock,
				Duration.ofMillis(200));
		this.group = new VoterGroup(UUID.randomUUID(),
				IntStream.range(0, count).mapToObj((i) -> "voter " + i + "/" + i).toList());
	}

	private @Nullable InetSocketAddress find(String voter) {
		DeafPort port = this.ports.get(voter);
		return (port != null) ? port.address() : null;
	}

	DeafPort port(String voter) {
		return this.ports.get(voter);
	}

	/** Resolves a voter to the address of another, as outdated gossip can. */
	void misdirect(String voter, String actual) {
		this.ports.put(voter, port(actual));
	}

	void reload(SslBundle ssl) {
		this.engine.reloadCertificates(ssl);
	}

	VoterGroup group() {
		return this.group;
	}

	/** Starts all voters, and waits until they have a leader. */
	void startAll() throws IOException {
		for (String voter : this.group.voters()) {
			start(voter, this.group, true);
		}
		leader();
	}

	/** Each time at another port. */
	void start(String voter, VoterGroup known, boolean fresh) throws IOException {
		int port = Ports.reserve();
		DeafPort before = this.ports.put(voter, new DeafPort(new InetSocketAddress("127.0.0.1", port)));
		if (before != null) {
			before.close();
		}
		VoterStart start = new VoterStart(voter, known, "127.0.0.1", port, storage(voter), fresh);
		this.running.put(voter, this.engine.startVoter(start,
				new ReplicatedTable(() -> System.nanoTime() + this.skippedNanos, System::currentTimeMillis)));
	}

	/** Sets the clock of the tables ahead of real time. */
	void skip(Duration time) {
		this.skippedNanos = time.toNanos();
	}

	Path storage(String voter) {
		return this.directory.resolve(voter.replace('/', '-'));
	}

	void restart(String voter) throws IOException {
		start(voter, this.group, false);
	}

	void stop(String voter) {
		this.running.remove(voter).close();
	}

	/** Waits for a leader. */
	String leader() {
		return await("a leader")
			.until(() -> this.running.entrySet()
				.stream()
				.filter((voter) -> voter.getValue().status().leading())
				.map(Map.Entry::getKey)
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	ConsensusVoter get(String voter) {
		return this.running.get(voter);
	}

	ConsensusClient connect() {
		return connect(this.group);
	}

	ConsensusClient connect(VoterGroup known) {
		return this.engine.connect(known);
	}

	@Override
	public void close() throws IOException {
		for (DeafPort port : this.ports.values()) {
			port.deaf(false);
		}
		this.running.values().forEach(ConsensusVoter::close);
		for (DeafPort port : this.ports.values()) {
			port.close();
		}
		this.engine.close();
	}

}
