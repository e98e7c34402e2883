package io.membership.channel.internal.map.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.simulation.SimulationException;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Generates and plays episodes of faults while all members write the same few keys. Each
 * read is compared with the {@link Model}.
 */
final class Scenario {

	private static final List<String> KEYS = IntStream.range(0, 12).mapToObj((number) -> "key-" + number).toList();

	private static final int EPISODES = 8;

	/** Long enough for members to find each other, and for several exchanges. */
	private static final Duration SETTLING_TIME = Duration.ofMinutes(2);

	/** Longer than any time to live. */
	private static final int MAX_FAULT_MILLIS = 60_000;

	private static final int MAX_TIME_TO_LIVE_MILLIS = 40_000;

	private static final int MAX_SKEW_MILLIS = 6 * 3_600_000;

	/** The first message of an exchange, which is the only one between equal maps. */
	private static final int MAX_SUMMARY_BYTES = 64;

	private final Model model = new Model();

	private final List<Replica<Integer>> replicas = new ArrayList<>();

	/** The values that have gone from each member. */
	private final Map<Replica<Integer>, Set<Integer>> gone = new HashMap<>();

	private final Map<Replica<Integer>, Map<String, Integer>> lastRead = new HashMap<>();

	private final Random random;

	private final SimulatedCluster cluster;

	Scenario(long seed) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.cluster = Replica.cluster(seed);
	}

	void play() {
		try {
			IntStream.range(0, 3 + this.random.nextInt(2)).forEach((number) -> start());
			for (int episode = 0; episode < EPISODES; episode++) {
				pick(List.<Runnable>of(this::losePackets, this::partition, this::partition, this::pause, this::crash,
						this::crashAfterFlush, this::rollOut, this::stepClock))
					.run();
				if (this.random.nextInt(3) == 0) {
					settle();
				}
			}
			settle();
			collectTombstones();
		}
		catch (AssertionError | SimulationException ex) {
			throw new AssertionError("%s%nReplay with -Dmap.start=%d -Dmap.seeds=1%n%s".formatted(ex.getMessage(),
					this.cluster.seed(), this.cluster.timeline()), ex);
		}
	}

	// The episodes

	private void losePackets() {
		this.cluster.loss(this.random.nextDouble(0.6));
		writeFor(upTo(MAX_FAULT_MILLIS));
		this.cluster.heal();
	}

	private void partition() {
		this.cluster.partition(
				Stream.generate(() -> pick(this.replicas).member).limit(2).distinct().toArray(SimulatedMember[]::new));
		writeFor(upTo(MAX_FAULT_MILLIS));
		this.cluster.heal();
	}

	private void pause() {
		Replica<Integer> paused = pick(this.replicas);
		Duration length = upTo(MAX_FAULT_MILLIS);
		paused.member.pause(length);
		this.replicas.remove(paused);
		writeFor(length);
		this.replicas.add(paused);
		writeFor(upTo(2_000));
	}

	private void crash() {
		awaitAgreement();
		writeFor(upTo(2_000));
		Replica<Integer> replica = pick(this.replicas);
		write(replica);
		replaceAfterCrash(replica);
	}

	private void crashAfterFlush() {
		awaitAgreement();
		Replica<Integer> replica = pick(this.replicas);
		this.cluster.loss(this.random.nextDouble(0.1));
		int write = write(replica);
		this.cluster.await(replica.map.flush());
		this.cluster.heal();
		replaceAfterCrash(replica);
		this.model.onFlushed(write, this.replicas.stream().map(Replica::name).toList());
	}

	private void replaceAfterCrash(Replica<Integer> replica) {
		replica.member.crash();
		this.replicas.remove(replica);
		this.model.onCrashed(replica.name());
		start();
	}

	/** Replaces all members. Each writes just before it stops. */
	private void rollOut() {
		awaitAgreement();
		for (Replica<Integer> old : List.copyOf(this.replicas)) {
			start();
			writeFor(upTo(1_000));
			write(old);
			this.replicas.remove(old);
			old.member.stop();
			this.model.onStopped(old.name());
		}
	}

	private void stepClock() {
		skew(pick(this.replicas));
		writeFor(upTo(10_000));
	}

	private void start() {
		Replica<Integer> replica = Replica.start(this.cluster, Integer.class, this.replicas);
		skew(replica);
		replica.awaitFetched();
		this.replicas.add(replica);
		read(replica);
	}

	private void skew(Replica<Integer> replica) {
		Duration step = upTo(2 * MAX_SKEW_MILLIS).minusMillis(MAX_SKEW_MILLIS);
		this.cluster.note("the clock of " + replica.name() + " moves by " + step);
		replica.member.faults().stepWallClock(step);
	}

	private void awaitAgreement() {
		this.cluster.awaitAgreement(SETTLING_TIME);
	}

	// The clients

	private void writeFor(Duration length) {
		Duration end = this.cluster.now().plus(length);
		while (this.cluster.now().compareTo(end) < 0) {
			write(pick(this.replicas));
			this.cluster.advance(upTo(pick(List.of(1, 20, 3_000))));
			this.replicas.forEach(this::read);
		}
	}

	private int write(Replica<Integer> replica) {
		read(replica);
		String key = pick(KEYS);
		Duration timeToLive = pick(List.of(Duration.ZERO, upTo(MAX_TIME_TO_LIVE_MILLIS).plusMillis(1)));
		boolean lasting = this.random.nextBoolean();
		int number = this.model.write(replica.name(), key, lasting ? null : this.cluster.now().plus(timeToLive));
		this.cluster.note("write %d on %s: %s %s".formatted(number, replica.name(), key,
				lasting ? "is put" : "is gone after " + timeToLive));
		if (lasting) {
			replica.map.put(key, number);
		}
		else if (timeToLive.isZero()) {
			replica.map.remove(key);
		}
		else {
			replica.map.put(key, number, timeToLive);
		}
		assertThat(replica.map.get(key)).as("what the writer reads")
			.isEqualTo((!lasting && timeToLive.isZero()) ? null : number);
		return number;
	}

	// The checks

	private void read(Replica<Integer> replica) {
		Map<String, Integer> values = Map.copyOf(replica.map.asMap());
		KEYS.forEach((key) -> this.model.onRead(replica.name(), key, values.get(key), this.cluster.now()));
		Set<Integer> gone = this.gone.computeIfAbsent(replica, (absent) -> new HashSet<>());
		assertThat(values.values()).as("the values that have returned to %s", replica.name()).noneMatch(gone::contains);
		gone.addAll(this.lastRead.getOrDefault(replica, Map.of()).values());
		gone.removeAll(values.values());
		this.lastRead.put(replica, values);
	}

	private void settle() {
		awaitAgreement();
		this.cluster.advance(SETTLING_TIME);
		this.cluster.note("the members have settled");
		this.model.onSettled();
		Set<Integer> ended = this.model.ended(this.cluster.now());
		for (Replica<Integer> replica : this.replicas) {
			read(replica);
			assertThat(replica.map.asMap()).as(replica.name()).isEqualTo(this.replicas.get(0).map.asMap());
			assertThat(replica.map.asMap().values()).as("expired values").noneMatch(ended::contains);
			checkEvents(replica);
		}
	}

	private void checkEvents(Replica<Integer> replica) {
		Map<String, Integer> replayed = new HashMap<>();
		List<Integer> earlier = new ArrayList<>();
		for (Replica.Change<Integer> change : replica.changes) {
			assertThat(change.oldValue()).as("the old value of %s on %s", change, replica.name())
				.isEqualTo(replayed.get(change.key()));
			replayed.compute(change.key(), (key, old) -> change.newValue());
			if (change.newValue() != null) {
				this.model.checkOrder(earlier, change.newValue());
				earlier.add(change.newValue());
			}
		}
		assertThat(replayed).as("the result of the events of %s", replica.name()).isEqualTo(replica.map.asMap());
	}

	private void collectTombstones() {
		Map<String, Integer> before = Map.copyOf(this.replicas.get(0).map.asMap());
		this.cluster.advance(Replica.RECONNECT_TIMEOUT);
		settle();
		assertThat(this.replicas.get(0).map.asMap()).isEqualTo(before);
		Replica<Integer> control = Replica.start(Replica.cluster(0), Integer.class, List.of());
		before.forEach(control.map::put);
		for (Replica<Integer> replica : this.replicas) {
			assertThat(replica.status().bytes())
				.as("the size of %s, compared with a map without tombstones", replica.name())
				.isEqualTo(control.status().bytes());
		}
		for (int second = 0; second < SETTLING_TIME.toSeconds(); second++) {
			List<Long> earlier = this.replicas.stream().map(Replica::channelBytesSent).toList();
			this.cluster.advance(Duration.ofSeconds(1));
			for (int i = 0; i < earlier.size(); i++) {
				assertThat(this.replicas.get(i).channelBytesSent() - earlier.get(i)).as("what an idle member sends")
					.isLessThanOrEqualTo(MAX_SUMMARY_BYTES);
			}
		}
	}

	private Duration upTo(int millis) {
		return Duration.ofMillis(this.random.nextInt(millis));
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

}
