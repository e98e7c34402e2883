package io.membership.remedies;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.remedies.RemediationState.Phase;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.TransportOptions;
import io.membership.simulation.Simulation;
import io.membership.testing.Allocations;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import io.membership.wire.ByteWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What members share about their remedies, whatever others send. */
class RemediationLogTests {

	private static final long HUNDRED_YEARS = Duration.ofDays(36_500).toMillis();

	private final Simulation simulation = new Simulation(1);

	private final NodeRuntime runtime = runtime(this.simulation);

	/** The memory of the most recently created store. */
	private MemoryBudget.Share memory = new MemoryBudget(0).share(MemoryBudget.Use.CHANNELS);

	static Stream<byte[]> messages() {
		RemediationStore store = new RemediationLogTests().store();
		RemediationLog log = new RemediationLog(store);
		log.announce("target", 5, true);
		log.update("target", RemediationState.NONE.begin(RemedyStep.ISOLATE, "drain", "other"), null);
		log.append(new RemedyEvent(Kind.DONE, "target", RemedyStep.ISOLATE, "drain", "", "other", Instant.EPOCH));
		return Stream.of(store.snapshot(), store.digest());
	}

	@MethodSource("messages")
	@Property
	void anyBytesAreHarmless(byte[] bytes) {
		RemediationStore store = store();
		assertThat(Allocations.of(() -> {
			store.merge(bytes);
			store.difference(bytes);
		})).isLessThan(256L * bytes.length + 256 * 1024);
		RemediationLog log = new RemediationLog(store);
		log.history();
		log.actors();
		RemediationStore other = store();
		other.merge(store.snapshot());
		assertThat(other.snapshot()).isEqualTo(store.snapshot());
	}

	@Property
	void membersThatReceivedTheSameUpdatesAgree(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		List<byte[]> changes = draw.list(10, () -> change("target", draw.between(1, 3), state(draw)));
		RemediationStore one = store();
		RemediationStore other = store();
		changes.forEach(one::merge);
		List<byte[]> heard = new ArrayList<>(changes);
		heard.addAll(draw.list(changes.isEmpty() ? 0 : 5, () -> draw.oneOf(changes)));
		draw.shuffled(heard).forEach(other::merge);
		assertThat(other.snapshot()).isEqualTo(one.snapshot());
		assertThat(other.difference(one.digest())).isNull();
	}

	@Test
	void aForgedRemediationCanBeReplaced() {
		RemediationStore store = store();
		long highest = now() + HUNDRED_YEARS;
		store.merge(change("target", highest + 1, RemediationState.NONE.in(Phase.GIVEN_UP)));
		assertThat(new RemediationLog(store).state("target")).isNull();
		store.merge(change("target", highest, RemediationState.NONE.in(Phase.GIVEN_UP)));
		assertThat(new RemediationLog(store).state("target")).isNotNull();
		this.simulation.runFor(Duration.ofSeconds(1));
		RemediationStore other = store();
		new RemediationLog(store).update("target", RemediationState.NONE, null);
		other.merge(store.snapshot());
		assertThat(new RemediationLog(other).state("target")).isNotNull()
			.satisfies((entry) -> assertThat(entry.state()).isEqualTo(RemediationState.NONE));
	}

	@Test
	void unknownPeersTakeLittleMemory() {
		this.simulation.runFor(Duration.ofDays(1));
		RemediationStore store = store();
		List<byte[]> changes = new ArrayList<>();
		for (int i = 0; i < 1000; i++) {
			changes.add(change("unknown-" + i, now() - i, RemediationState.NONE));
		}
		changes.add(change("target", 1, RemediationState.NONE));
		Collections.shuffle(changes, new Random(1));
		changes.forEach(store::merge);
		assertThat(new RemediationLog(store).remediations()).hasSize(101)
			.containsKeys("target", "unknown-0", "unknown-99");
	}

	@Test
	void theRemediationOfAForgottenMemberStaysForAWeek() {
		RemediationStore store = store();
		RemediationLog log = new RemediationLog(store);
		log.update("target", RemediationState.NONE, null);
		store.memberChanged(member("target"), false);
		byte[] old = store.snapshot();
		this.simulation.runFor(Duration.ofDays(6));
		store.merge(old);
		assertThat(log.remediations()).containsOnlyKeys("target");
		this.simulation.runFor(Duration.ofDays(2));
		store.merge(store.snapshot());
		store.merge(old);
		assertThat(log.remediations()).isEmpty();
	}

	@Test
	void aCommandToAMemberThatHasJustStartedReplacesAnOlderOne() {
		RemediationStore store = store();
		RemediationLog log = new RemediationLog(store);
		for (int i = 0; i < 5; i++) {
			log.order(event(Kind.RESUMED, "done"));
		}
		this.simulation.runFor(Duration.ofMinutes(1));
		RemediationStore started = store();
		new RemediationLog(started).order(event(Kind.PAUSED, "a new switch"));
		store.merge(started.snapshot());
		assertThat(log.order()).isEqualTo(event(Kind.PAUSED, "a new switch"));
	}

	@Test
	void theHistoryKeepsTheLatestHundredEvents() {
		RemediationLog log = new RemediationLog(store());
		for (int i = 0; i < 250; i++) {
			log.append(event(Kind.PAUSED, "number " + i));
		}
		assertThat(log.history()).hasSize(100)
			.extracting(RemedyEvent::reason)
			.startsWith("number 150")
			.endsWith("number 249");
	}

	@Test
	void entriesFromPeersTakeNoMoreThanTheirShareOfTheMemory() {
		RemediationStore store = store(500_000);
		RemediationState large = new RemediationState(Phase.GIVEN_UP, RemedyStep.ISOLATE, "x".repeat(200), "other", 1,
				List.of(), 1);
		for (int i = 0; i < 100; i++) {
			store.merge(change("unknown-" + i, now() + i, large));
		}
		assertThat(this.memory.used()).isBetween(this.memory.limit() / 2, this.memory.limit());
		store.merge(change("unknown-0", now() + 100, RemediationState.NONE));
		assertThat(new RemediationLog(store).state("unknown-0").state()).isEqualTo(RemediationState.NONE);
		this.simulation.runFor(Duration.ofDays(8));
		store.snapshot();
		assertThat(this.memory.used()).isZero();
	}

	private RemediationStore store() {
		return store(100_000_000);
	}

	private RemediationStore store(long budget) {
		this.memory = new MemoryBudget(budget).share(MemoryBudget.Use.CHANNELS);
		RemediationStore store = new RemediationStore(this.runtime, this.memory, (key, value) -> {
		});
		store.memberChanged(member("target"), true);
		return store;
	}

	private long now() {
		return this.runtime.wallClock().toEpochMilli();
	}

	private static NodeRuntime runtime(Simulation simulation) {
		try {
			return simulation.transportFactory()
				.bind(TransportOptions.of(simulation.nextAddress(), Duration.ofSeconds(10)))
				.runtime();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static RemedyEvent event(Kind kind, String reason) {
		return new RemedyEvent(kind, "", null, "", reason, "other", Instant.EPOCH);
	}

	private static ClusterMember member(String name) {
		return new ClusterMember(name, new InetSocketAddress("10.0.0.1", 7946), Map.of(), MemberStatus.ALIVE, false,
				Instant.EPOCH, 1, new ProtocolVersions(1, 5, 2, 2, 5, 5), null);
	}

	private static RemediationState state(Draw draw) {
		return new RemediationState(draw.oneOf(List.of(Phase.values())), draw.oneOf(List.of(RemedyStep.values())),
				draw.text(10), draw.text(10), draw.between(0, 5), draw.list(3, () -> draw.text(10)),
				draw.between(0, 5));
	}

	private static byte[] change(String member, long version, RemediationState state) {
		return new ByteWriter().u8(1)
			.text(RemediationStore.REMEDIATION + member)
			.number(version)
			.bytes(state.encode())
			.toByteArray();
	}

}
