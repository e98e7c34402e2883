package io.membership.cluster;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.NodeRuntime;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.SteadyLoad;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** More large calls than the link to a distant member can carry. */
class CallOverloadTests extends ClusterScenario {

	private static final Duration ONE_WAY = Duration.ofMillis(100);

	private static final Duration TIMEOUT = Duration.ofMillis(3200);

	/** Messages per second. */
	private static final int CAPACITY = 32;

	private final List<CompletableFuture<?>> responses = new ArrayList<>();

	private SteadyLoad load;

	@BeforeEach
	void formDistantMembers() {
		InternalSimulation.of(this.simulation)
			.decorateTransports((real) -> (options) -> withSlowLinks(real.bind(options)));
		form(2);
		this.simulation.network().conditions(LinkConditions.GOOD.withLatency(ONE_WAY, ONE_WAY));
	}

	@ParameterizedTest
	@CsvSource({ "10, 2000, 0", "2000, 10, 0", "2000, 2000, 0", "10, 2000, 1500", "2000, 2000, 1500" })
	@Tag("ci")
	void twiceTheCapacityKeepsThroughputHighAndLaterCallsSucceed(int requestSize, int answerSize, int handlerMillis) {
		answerWith(answerSize, handlerMillis);
		List<PendingQuery> during = offer(2 * CAPACITY, 30, requestSize);
		offer(CAPACITY * 8 / 10, 2, requestSize);
		List<PendingQuery> afterward = offer(CAPACITY * 8 / 10, 10, requestSize);
		offer(CAPACITY * 8 / 10, 4, requestSize);
		run(4);
		assertThat(countAnswered(during)).isBetween(CAPACITY * 30L * 8 / 10, CAPACITY * 30L * 12 / 10);
		assertThat(countAnswered(afterward)).isEqualTo(afterward.size());
	}

	@ParameterizedTest
	@CsvSource({ "10, 2000, 0", "2000, 10, 0", "2000, 2000, 1500" })
	@Tag("ci")
	void callsRecoverFromAStallWhileTheyKeepComing(int requestSize, int answerSize, int handlerMillis) {
		answerWith(answerSize, handlerMillis);
		// Opening the links takes round trips that the slow handler does not leave.
		burst(1, requestSize);
		run(4);
		this.load = new SteadyLoad(this.world::now, this.world::advance,
				(number) -> burst(1, requestSize).get(0).result().thenAccept((result) -> {
					if (!result.answers().isEmpty()) {
						this.load.arrived(number);
					}
				}));
		this.load.assertRecovery(CAPACITY, node(1)::pause);
		this.load.assertRecovery(CAPACITY, node(1).faults()::stickBlocking);
	}

	@ParameterizedTest
	@CsvSource({ "10, 2000", "2000, 10" })
	void laterCallsDoNotStarveABurstWithinTheCapacity(int requestSize, int answerSize) {
		answerWith(answerSize, 0);
		List<PendingQuery> calls = new ArrayList<>(burst(2 * CAPACITY, requestSize));
		calls.addAll(offer(CAPACITY - 2, 5, requestSize));
		run(4);
		assertThat(countAnswered(calls)).isEqualTo(calls.size());
	}

	@Test
	void answersThatAreStillWaitingAtTheirDeadlineAreDropped() {
		answerWith(2000, 1000);
		burst(10 * CAPACITY, 10);
		run(15);
		// the link carries only what fits into the 2.2 s that the handler leaves
		assertThat(this.responses.stream().filter(CompletableFuture::isCompletedExceptionally).count())
			.isBetween(7L * CAPACITY, 8L * CAPACITY);
	}

	@Test
	void theTimeThatARequestHasWaitedCountsTowardTheHandlersDeadline() {
		List<Duration> remaining = new ArrayList<>();
		node(1).onQuery((query) -> remaining.add(query.remaining()));
		burst(10 * CAPACITY, 2000);
		run(15);
		assertThat(remaining.size()).isBetween(3 * CAPACITY, 4 * CAPACITY);
		assertThat(Collections.min(remaining)).isLessThanOrEqualTo(Duration.ofMillis(200));
	}

	/** Paces the turns on links, because filling a simulated link takes megabytes. */
	private static Transport withSlowLinks(Transport real) {
		NodeRuntime runtime = real.runtime();
		AtomicLong nextTurn = new AtomicLong(runtime.nanoTime());
		InvocationHandler handler = (proxy, method, arguments) -> {
			if (!method.getName().equals("sendOnLink")) {
				return method.invoke(real, arguments);
			}
			long wait = Math.max(0, nextTurn.get() - runtime.nanoTime());
			nextTurn.set(runtime.nanoTime() + wait + Duration.ofSeconds(1).toNanos() / CAPACITY);
			runtime.schedule(wait, () -> real.sendOnLink((String) arguments[0], (InetSocketAddress) arguments[1],
					(Transport.LinkTransfer) arguments[2]));
			return null;
		};
		return (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(), new Class<?>[] { Transport.class },
				handler);
	}

	private void answerWith(int size, int delayMillis) {
		node(1).onQuery((query) -> this.simulation.after(Duration.ofMillis(delayMillis),
				() -> this.responses.add(query.respond(new byte[size]))));
	}

	private List<PendingQuery> offer(int rate, int seconds, int size) {
		List<PendingQuery> calls = new ArrayList<>();
		while (calls.size() < rate * seconds) {
			calls.addAll(burst(1, size));
			this.world.advance(Duration.ofSeconds(1).dividedBy(rate));
		}
		return calls;
	}

	private List<PendingQuery> burst(int count, int size) {
		QueryRequest request = QueryRequest.of("call", new byte[size]).toNodes(List.of("n1")).withTimeout(TIMEOUT);
		return Stream.generate(() -> node(0).cluster().query(request, new Answers())).limit(count).toList();
	}

	private long countAnswered(List<PendingQuery> calls) {
		return calls.stream().filter((call) -> !finish(call.result()).answers().isEmpty()).count();
	}

}
