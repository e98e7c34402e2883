package io.membership.catalog.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.catalog.internal.StateSyncer.State;
import io.membership.catalog.internal.local.SyncTarget;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** When a catalog is contacted, and what an operator sees of it. */
class StateSyncerTests {

	private final InternalSimulation simulation = InternalSimulation.of(Simulation.create(3));

	private final CatalogMetrics metrics = new CatalogMetrics();

	private final FakeTarget target = new FakeTarget();

	private NodeRuntime runtime;

	private StateSyncer syncer;

	private int members = 5;

	@BeforeEach
	void create() throws IOException {
		this.runtime = this.simulation.transportFactory()
			.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)))
			.runtime();
		this.syncer = new StateSyncer("test", CatalogConfig.Sync.DEFAULT, this.runtime, () -> this.members,
				this.metrics, this.target);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1", "2, 1", "127, 1", "128, 1", "129, 2", "256, 2", "257, 3", "512, 3", "513, 4", "1024, 4",
			"1025, 5", "2048, 5", "2049, 6", "4096, 6" })
	void theFactorMatchesConsul(int clusterSize, int factor) {
		assertThat(StateSyncer.jitterIntervals(clusterSize)).isEqualTo(factor);
	}

	@Test
	void theFactorFollowsTheFormulaForEverySize() {
		IntStream.rangeClosed(1, 4096).forEach((size) -> {
			int expected = (size <= 128) ? 1 : (int) Math.ceil(Math.log(size / 128.0) / Math.log(2)) + 1;
			assertThat(StateSyncer.jitterIntervals(size)).as("%d members", size).isEqualTo(expected);
		});
	}

	@ParameterizedTest
	@CsvSource({ "true, 128, 60, 120", "true, 129, 60, 180", "false, 128, 15, 30", "false, 257, 15, 60" })
	void reconciliationsSpreadOverARangeThatGrowsWithTheCluster(boolean success, int size, int from, int to) {
		this.members = size;
		int tenth = (to - from) / 10;
		assertThat(delays(200, success)).allMatch((delay) -> between(delay, from, to))
			.anyMatch((delay) -> between(delay, from, from + tenth))
			.anyMatch((delay) -> between(delay, to - tenth, to));
	}

	@ParameterizedTest
	@EnumSource(names = { "RECONCILING", "RECONCILED", "FAILING" })
	void aChangeNeverWaitsForAReconciliation(State state) {
		reach(state);
		change();
		assertThat(this.target.calls).containsExactly(Call.RECONCILE, Call.SEND);
		this.target.results.get(1).complete(null);
		run(0);
		assertThat(this.syncer.state()).isEqualTo(state);
		assertThat(this.metrics.syncCount(SyncKind.PARTIAL, SyncOutcome.SUCCESS)).isOne();
	}

	@ParameterizedTest
	@EnumSource(names = { "RECONCILING", "RECONCILED", "FAILING" })
	void theCatalogIsLeftAloneAfterShutdownEvenIfCallsCompleteLater(State state) {
		reach(state);
		change();
		stop();
		this.target.succeed();
		change();
		run(3600);
		assertThat(this.target.calls).containsExactly(Call.RECONCILE, Call.SEND);
		assertThat(this.syncer.state()).isEqualTo(State.CLOSED);
	}

	@Test
	void aShutdownThatOvertakesTheStartPreventsAllCalls() {
		change();
		stop();
		start();
		run(3600);
		assertThat(this.target.calls).isEmpty();
	}

	@Test
	void aChangeThatCannotBeSentDoesNotMoveTheNextReconciliation() {
		startInSync();
		change();
		this.target.fail();
		run(59);
		assertThat(this.target.calls).containsExactly(Call.RECONCILE, Call.SEND);
		assertThat(this.syncer.state()).isEqualTo(State.RECONCILED);
		assertThat(this.metrics.syncCount(SyncKind.PARTIAL, SyncOutcome.FAILURE)).isOne();
		run(61);
		assertThat(this.target.calls).containsExactly(Call.RECONCILE, Call.SEND, Call.RECONCILE);
	}

	@Test
	void statusAndMetricsShowAnExceptionAndTheRecovery() {
		this.target.broken = true;
		start();
		assertThat(this.syncer.state()).isEqualTo(State.FAILING);
		this.target.broken = false;
		run(30);
		assertThat(this.syncer.state()).isEqualTo(State.RECONCILING);
		this.target.succeed();
		run(0);
		assertThat(this.syncer.state()).isEqualTo(State.RECONCILED);
		assertThat(this.metrics.syncCount(SyncKind.FULL, SyncOutcome.FAILURE)).isOne();
		assertThat(this.metrics.syncCount(SyncKind.FULL, SyncOutcome.SUCCESS)).isOne();
	}

	@Test
	void theAgeOfTheLastFullSyncIsKnown() {
		this.metrics.bindGauges(this.runtime::nanoTime, () -> 0, (status) -> 0, () -> 0);
		assertThat(this.metrics.lastFullSyncAge()).isNull();
		startInSync();
		run(30);
		assertThat(this.metrics.lastFullSyncAge()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(31));
	}

	/** The times from the end of each sync to the beginning of the next. */
	private List<Duration> delays(int count, boolean success) {
		start();
		List<Duration> delays = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			int calls = this.target.calls.size();
			Duration ended = this.simulation.now();
			if (success) {
				this.target.succeed();
			}
			else {
				this.target.fail();
			}
			assertThat(this.simulation.runUntil(() -> this.target.calls.size() > calls, Duration.ofHours(1))).isTrue();
			delays.add(this.simulation.now().minus(ended));
		}
		return delays;
	}

	private static boolean between(Duration delay, int from, int to) {
		return delay.compareTo(Duration.ofSeconds(from)) >= 0
				&& delay.compareTo(Duration.ofSeconds(to).plusMillis(1)) <= 0;
	}

	private void start() {
		this.runtime.execute(this.syncer::start);
		run(0);
	}

	private void startInSync() {
		start();
		this.target.succeed();
		run(0);
	}

	private void stop() {
		this.runtime.execute(this.syncer::stop);
		run(0);
	}

	private void run(int seconds) {
		this.simulation.runFor(Duration.ofSeconds(seconds).plusMillis(1));
	}

	private void change() {
		this.runtime.execute(this.syncer::onServicesChanged);
		run(0);
	}

	private void reach(State state) {
		start();
		if (state == State.RECONCILED) {
			this.target.succeed();
		}
		else if (state == State.FAILING) {
			this.target.fail();
		}
		run(0);
		assertThat(this.syncer.state()).isEqualTo(state);
	}

	private enum Call {

		RECONCILE, SEND, RENEW

	}

	/** Leaves every call open until the test completes it. */
	private static final class FakeTarget implements SyncTarget {

		private final List<Call> calls = new ArrayList<>();

		private final List<CompletableFuture<Void>> results = new ArrayList<>();

		private boolean broken;

		@Override
		public CompletableFuture<Void> reconcile() {
			return open(Call.RECONCILE);
		}

		@Override
		public CompletableFuture<Void> sendPending() {
			return open(Call.SEND);
		}

		@Override
		public CompletableFuture<Void> sendHeartbeats() {
			return open(Call.RENEW);
		}

		@Override
		public long heartbeatIntervalNanos() {
			return 0;
		}

		private CompletableFuture<Void> open(Call call) {
			if (this.broken) {
				throw new IllegalStateException("a bug in the backend");
			}
			CompletableFuture<Void> result = new CompletableFuture<>();
			this.calls.add(call);
			this.results.add(result);
			return result;
		}

		private void succeed() {
			this.results.forEach((result) -> result.complete(null));
		}

		private void fail() {
			this.results.forEach((result) -> result.completeExceptionally(new IOException("unreachable")));
		}

	}

}
