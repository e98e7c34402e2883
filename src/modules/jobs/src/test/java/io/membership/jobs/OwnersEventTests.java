package io.membership.jobs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.LifecycleState;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An event follows every change of an answer of {@link Owners}, in virtual time.
 * {@code -Downers.histories=200} plays more random histories.
 */
class OwnersEventTests {

	private static final Map<String, String> READY = Map.of("poller", "ready");

	private static final Duration STEP = Duration.ofMillis(50);

	private final List<Caller> callers = new ArrayList<>();

	private SimulatedCluster cluster;

	private QuorumConfig config = QuorumConfig.DEFAULT;

	private Random random;

	private SimulatedMember pausedMember;

	static LongStream seeds() {
		return LongStream.rangeClosed(1, Long.getLong("owners.histories", 10));
	}

	@Test
	void aChangeThatIsUndoneBetweenTwoPollsCausesOneEvent() {
		start(3, 1);
		Caller observer = this.callers.get(0);
		int before = observer.events;
		this.cluster.member(2).cluster().replaceTags(Map.of());
		advance(300);
		assertThat(observer.answers).doesNotContain("member-2");
		this.cluster.member(2).cluster().replaceTags(READY);
		advance(5000);
		assertThat(observer.answers).contains("member-2");
		assertThat(observer.events).isEqualTo(before + 1);
	}

	@Test
	void aSuspicionAloneCausesNoEvent() {
		start(3, 1);
		Caller observer = this.callers.get(0);
		int before = observer.events;
		this.cluster.partition(this.cluster.member(2));
		this.cluster.await("the suspicion", () -> observer.member.statusOf("member-2") == MemberStatus.SUSPECT,
				Duration.ofSeconds(10));
		advance(1000);
		assertThat(observer.ready.owners("device", 3)).map(ClusterMember::status).contains(MemberStatus.SUSPECT);
		this.cluster.heal();
		advance(30_000);
		assertThat(observer.ready.owners("device", 3)).map(ClusterMember::status).containsOnly(MemberStatus.ALIVE);
		assertThat(observer.events).isEqualTo(before);
	}

	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	@Tag("ci")
	@Verifies("jobs-owner-events")
	void anEventFollowsEveryChangeOfAnAnswerAndAQuietClusterHasNone(long seed) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.config = QuorumConfig.DEFAULT.withSize(this.random.nextBoolean() ? 1 : 3);
		start(4, seed);
		List<Runnable> episodes = List.of(this::dropTag, this::failStart, this::pause, this::partition, this::withdraw);
		for (int i = 0; i < 12; i++) {
			episodes.get(this.random.nextInt(episodes.size())).run();
			advance(this.random.nextInt(20_000));
		}
		advance(120_000);
		List<Integer> events = this.callers.stream().map((caller) -> caller.events).toList();
		advance(30_000);
		assertThat(this.callers).map((caller) -> caller.events).isEqualTo(events);
	}

	private void dropTag() {
		SimulatedMember member = anyMember();
		member.cluster().replaceTags(Map.of());
		advance(this.random.nextInt(1500));
		member.cluster().replaceTags(READY);
	}

	private void failStart() {
		SimulatedMember member = add("new-" + this.callers.size());
		advance(this.random.nextInt(1500));
		if (this.random.nextBoolean()) {
			member.crash();
		}
		else {
			member.stop();
		}
	}

	private void pause() {
		int millis = 1 + this.random.nextInt(12_000);
		this.pausedMember = anyMember();
		this.pausedMember.pause(Duration.ofMillis(millis));
		advance(millis);
		this.pausedMember = null;
	}

	private void partition() {
		this.cluster.partition(anyMember());
		advance(this.random.nextInt(20_000));
		this.cluster.heal();
	}

	/** The others vote out a replacement that has the name of a running member. */
	private void withdraw() {
		advance(60_000);
		SimulatedMember predecessor = anyMember();
		SimulatedMember replacement = add(predecessor.name(), otherThan(predecessor));
		advance(5000 + this.random.nextInt(5000));
		assertThat(replacement.cluster().state()).isEqualTo(LifecycleState.NAME_LOST);
		predecessor.stop();
		advance(60_000);
	}

	private void start(int members, long seed) {
		this.cluster = SimulatedCluster.of(members).seed(seed).settings((each) -> each.withTags(READY)).start();
		this.cluster.members().forEach((member) -> this.callers.add(new Caller(member)));
		// Ends just after a poll
		advance(10_100);
	}

	private SimulatedMember add(String name) {
		return add(name, anyMember());
	}

	private SimulatedMember add(String name, SimulatedMember seed) {
		SimulatedMember member = this.cluster.start(name, (each) -> each
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(seed.joinAddress())))));
		this.callers.add(new Caller(member));
		return member;
	}

	private SimulatedMember anyMember() {
		List<SimulatedMember> running = this.cluster.running();
		return running.get(this.random.nextInt(running.size()));
	}

	private SimulatedMember otherThan(SimulatedMember member) {
		return this.cluster.running().stream().filter((other) -> other != member).findFirst().orElseThrow();
	}

	/** Lets time pass, while the application of each member keeps asking. */
	private void advance(int millis) {
		for (long step = 0; step < millis / STEP.toMillis(); step++) {
			this.cluster.advance(STEP);
			this.callers.stream().filter((caller) -> caller.member.isRunning()).forEach(Caller::askAndCheck);
		}
	}

	/** An application that calls {@link Owners} often, and counts its events. */
	private final class Caller {

		/** A poll interval, and the step in which the event is delivered. */
		private static final int MAX_STEPS_UNTIL_EVENT = 21;

		private final SimulatedMember member;

		private final Owners all;

		private final Owners ready;

		private List<String> answers = List.of();

		private int events;

		/** The steps since an answer changed; -1 if an event has followed. */
		private int stepsWithoutEvent = -1;

		Caller(SimulatedMember member) {
			Coordination coordination = Coordination.of(member.cluster(), OwnersEventTests.this.config);
			this.member = member;
			this.all = coordination.owners();
			this.ready = this.all.withTags(READY);
			coordination.subscribePaused(this::onEvent).resume();
			coordination.start();
		}

		private void onEvent(CoordinationEvent event) {
			if (event instanceof CoordinationEvent.CandidatesChanged) {
				this.events++;
				this.answers = ask();
				this.stepsWithoutEvent = -1;
			}
		}

		/** A paused member is asked too, because its other threads can resume first. */
		void askAndCheck() {
			List<String> current = ask();
			if (this.stepsWithoutEvent < 0 && !current.equals(this.answers)) {
				this.stepsWithoutEvent = 0;
			}
			else if (this.stepsWithoutEvent >= 0 && this.member != OwnersEventTests.this.pausedMember) {
				this.stepsWithoutEvent++;
			}
			this.answers = current;
			assertThat(this.stepsWithoutEvent)
				.as(() -> "steps since an answer of " + this.member + " changed, in "
						+ OwnersEventTests.this.cluster.timeline())
				.isLessThanOrEqualTo(MAX_STEPS_UNTIL_EVENT);
		}

		private List<String> ask() {
			Stream<String> owners = this.ready.owners("device", 100).stream().map(ClusterMember::name);
			return Stream.concat(owners, this.all.oldest().map((oldest) -> "oldest " + oldest.name()).stream())
				.toList();
		}

	}

}
