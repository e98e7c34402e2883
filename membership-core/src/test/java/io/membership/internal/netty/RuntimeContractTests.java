package io.membership.internal.netty;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.events.OutgoingEvents;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Ports;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The contract of a member's runtime, which must hold on real sockets and in the
 * simulator alike.
 */
@ParameterizedClass(name = "{0}")
@ValueSource(strings = { "Netty", "simulator" })
class RuntimeContractTests {

	private final RuntimeException bug = new IllegalStateException("provoked by the test");

	private final List<String> ran = new CopyOnWriteArrayList<>();

	private final List<Transport> transports = new CopyOnWriteArrayList<>();

	private final InternalSimulation simulation = InternalSimulation.of(Simulation.create(1));

	private final boolean simulated;

	RuntimeContractTests(String runtime) {
		this.simulated = runtime.equals("simulator");
		this.simulation.keepFailures(true);
	}

	@AfterEach
	void closeTransports() {
		this.transports.forEach((transport) -> finish(transport.close()));
	}

	@Test
	void tasksRunInOrderOnTheLoopAndBlockingTasksOffIt() throws IOException {
		NodeRuntime runtime = startNode().transport.runtime();
		runtime.execute(() -> {
			runtime.schedule(1_000_000, () -> {
				this.ran.add("timer " + runtime.inEventLoop());
				runtime.blockingExecutor().execute(() -> this.ran.add("blocking " + runtime.inEventLoop()));
			});
			runtime.execute(() -> this.ran.add("first " + runtime.inEventLoop()));
			runtime.execute(() -> this.ran.add("second"));
			this.ran.add("caller");
		});
		expect(() -> assertThat(this.ran).containsExactly("caller", "first true", "second", "timer true",
				"blocking false"));
	}

	@Test
	void closingRunsEarlierTasksAndSendsTheirPacketsButRunsNothingLater() throws IOException {
		TestNode node = startNode();
		TestNode peer = startNode();
		NodeRuntime runtime = node.transport.runtime();
		onLoop(runtime, () -> {
			runtime.execute(() -> {
				this.ran.add("earlier task");
				node.transport.sendPacket(peer.address(), new byte[] { 7 }, null);
			});
			node.transport.close();
			runtime.execute(() -> this.ran.add("later task"));
			runtime.schedule(1_000_000, () -> this.ran.add("timer"));
		});
		finish(node.transport.close());
		runtime.execute(() -> this.ran.add("task after the close"));
		CompletableFuture<Boolean> later = new CompletableFuture<>();
		peer.transport.runtime().schedule(20_000_000, () -> later.complete(true));
		finish(later);
		assertThat(this.ran).containsExactly("earlier task");
		expect(() -> assertThat(peer.packets).extracting(TestNode.Packet::bytes).containsExactly(new byte[] { 7 }));
	}

	@Test
	void waitingForQueuedTasksReturnsAfterTheLoopHasTerminated() throws IOException {
		Transport transport;
		try (NettyTransportFactory netty = new NettyTransportFactory()) {
			transport = (this.simulated ? this.simulation.transportFactory() : netty).bind(TransportOptions
				.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Duration.ofSeconds(1)));
			finish(transport.close());
		}
		assertThatNoException().isThrownBy(transport.runtime()::awaitQueuedTasks);
	}

	@Test
	void closingFailsOpenExchangesFreesThePortAndKeepsTheBlockingExecutor() throws IOException {
		TestNode node = startNode();
		node.onFrame = (frame, reply) -> this.ran.add("request");
		Outcome exchange = new Outcome(node.transport);
		onLoop(node.transport.runtime(),
				() -> node.transport.exchange(node.address(), TestFrames.frame(1), Duration.ofHours(1), exchange));
		expect(() -> assertThat(this.ran).containsExactly("request"));
		finish(node.transport.close());
		assertThat(exchange.isSettled()).isTrue();
		assertThat(exchange.failure()).isInstanceOf(IOException.class);
		assertThat(node.transport.runtime().failure()).isNotDone();
		assertThat(bind(TransportOptions.of(node.address(), TestNode.TIMEOUT)).boundAddress())
			.isEqualTo(node.address());
		assertThat(finish(CompletableFuture.supplyAsync(() -> "ran", node.transport.runtime().blockingExecutor())))
			.isEqualTo("ran");
	}

	@Test
	void anExceptionWhileDecodingDropsOnlyThatPacket() throws IOException {
		TestNode node = startNode();
		node.onPacket = (packet) -> throwBug();
		for (int i = 0; i < 2; i++) {
			onLoop(node.transport.runtime(), () -> node.transport.sendPacket(node.address(), new byte[1], null));
		}
		expect(() -> assertThat(node.drops).containsExactly(TransportDrop.INTERNAL_ERROR,
				TransportDrop.INTERNAL_ERROR));
		assertThat(node.transport.runtime().failure()).isNotDone();
	}

	@ParameterizedTest
	@ValueSource(strings = { "task", "timer", "blocking task", "callback" })
	@Verifies("listener-exceptions")
	void anyOtherExceptionStopsTheMemberAndIsReported(String source) throws IOException {
		InternalCluster cluster = createCluster(this::bind);
		CompletableFuture<Throwable> reported = new CompletableFuture<>();
		cluster.memberlist().whenFailed(reported::complete);
		cluster.start();
		PendingQuery query = openQuery(cluster);
		NodeRuntime runtime = cluster.runtime();
		switch (source) {
			case "task" -> runtime.execute(this::throwBug);
			case "timer" -> runtime.schedule(1, this::throwBug);
			case "blocking task" -> runtime.blockingExecutor().execute(this::throwBug);
			default -> runtime.execute(() -> this.transports.get(0)
				.sendFrame(nextAddress(), new byte[1], Duration.ZERO,
						proxy(Transport.ExchangeCallback.class, (proxy, method, arguments) -> throwBug())));
		}
		assertThat(finish(reported)).isSameAs(this.bug);
		assertThat(cluster.state()).isEqualTo(LifecycleState.SHUTDOWN);
		assertThat(finish(query.result()).answers()).isEmpty();
	}

	@Test
	void anExceptionDuringTheStartLeavesTheMemberStoppedAndFreesItsPort() throws IOException {
		InternalCluster cluster = createCluster((options) -> {
			Transport transport = bind(options);
			return (this.transports.size() > 1) ? transport : proxy(Transport.class, (proxy, method,
					arguments) -> method.getName().equals("start") ? throwBug() : method.invoke(transport, arguments));
		});
		if (this.simulated) {
			// virtual time passes only after the call has returned
			cluster.start();
			this.simulation.runFor(Duration.ofSeconds(1));
		}
		else {
			assertThatIllegalStateException().isThrownBy(cluster::start).withCause(this.bug);
		}
		assertThat(cluster.state()).isEqualTo(LifecycleState.SHUTDOWN);
		cluster.start();
		assertThat(cluster.isActive()).isTrue();
	}

	@Test
	@Verifies("shutdown-futures")
	void aShutdownCompletesEveryFutureAndLogsTheUnsentEvents() throws IOException {
		InternalCluster cluster = createCluster(this::bind);
		InternalCluster peer = createCluster(this::bind);
		cluster.start();
		peer.start();
		finish(cluster.join(List.of(Addresses.format(peer.memberlist().localMember().address())), false));
		PendingQuery query = openQuery(cluster);
		List<CompletableFuture<?>> events = new ArrayList<>();
		try (RecordedLog log = new RecordedLog(OutgoingEvents.class.getName())) {
			onLoop(cluster.runtime(), () -> {
				IntStream.range(0, 500).forEach((i) -> events.add(cluster.publish("event-" + i, new byte[0], false)));
				cluster.shutdown();
			});
			finish(cluster.shutdown());
			expect(() -> assertThat(events).allMatch(CompletableFuture::isDone));
			long failed = events.stream().filter(CompletableFuture::isCompletedExceptionally).count();
			assertThat(log.messagesAt(Level.WARN)).satisfiesExactly(
					(line) -> assertThat(line).contains(" " + failed + " unsent user events"),
					(line) -> assertThat(line).contains("gossiping " + (500 - failed) + " user events"));
		}
		assertThat(finish(query.result()).answers()).isEmpty();
	}

	@Test
	void aCallbackOfTheShutdownCanRestartTheMemberAndItsListenersContinue() throws IOException {
		InternalCluster cluster = createCluster(this::bind);
		Subscription subscription = cluster.subscribePaused("of user events",
				(event) -> this.ran.add(((SerfEvent.User) event).name()), Set.of(SerfEvent.User.class));
		cluster.start();
		finish(cluster.publish("before", new byte[0], false));
		CompletableFuture<Boolean> restarted = new CompletableFuture<>();
		onLoop(cluster.runtime(), () -> cluster.shutdown().thenRun(() -> {
			subscription.resume();
			restarted.complete(!cluster.runtime().inEventLoop() && catchThrowable(cluster::start) == null);
		}));
		assertThat(finish(restarted)).isTrue();
		finish(cluster.publish("after", new byte[0], false));
		expect(() -> assertThat(this.ran).containsExactly("before", "after"));
	}

	@Test
	void unansweredRequestsCountAgainstTheBudgetAndTheExcessIsReset() throws IOException {
		TestNode client = startNode();
		TestNode server = startNodeWithBudget(1_000_000);
		server.onFrame = (frame, reply) -> this.ran.add("request");
		List<Outcome> outcomes = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			Outcome outcome = new Outcome(client.transport);
			outcomes.add(outcome);
			onLoop(client.transport.runtime(), () -> client.transport.sendFrame(server.address(),
					TestFrames.frame(400_000), TestNode.TIMEOUT, outcome));
			expect(() -> assertThat(this.ran.size() + server.drops.size()).isEqualTo(outcomes.size()));
		}
		assertThat(this.ran).hasSize(2);
		assertThat(server.drops).containsOnly(TransportDrop.BYTE_BUDGET);
		expect(() -> assertThat(outcomes).filteredOn(Outcome::isSettled).hasSize(3));
		assertThat(outcomes.subList(2, 5)).allMatch((outcome) -> outcome.failure() instanceof SocketException);
	}

	@Test
	void aLinkCarriesMoreThanTheBudgetsAndSkipsWhatIsWithdrawn() throws IOException {
		TestNode sender = startNodeWithBudget(100_000);
		TestNode receiver = startNodeWithBudget(1_000_000);
		LinkOutcome withdrawn = sendOnLink(sender, receiver.address(), null);
		List<LinkOutcome> outcomes = Stream.generate(() -> sendOnLink(sender, receiver.address(), new byte[400_000]))
			.limit(5)
			.toList();
		expect(() -> assertThat(outcomes).allMatch((each) -> each.results.equals(List.of("acknowledged"))));
		assertThat(withdrawn.results).isEmpty();
		assertThat(receiver.linkPackets).extracting(TestNode.Packet::from)
			.hasSize(6)
			.containsOnly(receiver.linkPackets.get(0).from());
	}

	@Test
	void aPacketThatIsRefusedFailsAndTheNextOneOpensANewLink() throws IOException {
		// A packet that arrives in one read needs no budget, but no socket reads 2 MB.
		this.simulation.splitWritesInto(65_536);
		TestNode sender = startNode();
		TestNode receiver = startNodeWithBudget(100_000);
		for (byte[] packet : List.of(new byte[1], new byte[2_000_000])) {
			LinkOutcome refused = sendOnLink(sender, receiver.address(), packet);
			expect(() -> assertThat(refused.results).singleElement().isNotEqualTo("acknowledged"));
			LinkOutcome next = sendOnLink(sender, receiver.address(), new byte[10]);
			expect(() -> assertThat(next.results).containsExactly("acknowledged"));
		}
		assertThat(receiver.drops).containsExactly(TransportDrop.BYTE_BUDGET);
	}

	@Test
	void aLinkToAClosedPortFailsItsPacketsWithoutEncodingThem() throws IOException {
		LinkOutcome outcome = sendOnLink(startNode(), nextAddress(), new byte[10]);
		expect(() -> assertThat(outcome.results).containsExactly("ConnectException"));
		assertThat(outcome.pulled).isFalse();
	}

	private LinkOutcome sendOnLink(TestNode from, InetSocketAddress to, byte @Nullable [] packet) {
		LinkOutcome outcome = new LinkOutcome(packet);
		from.transport.runtime().execute(() -> from.transport.sendOnLink("peer", to, outcome));
		return outcome;
	}

	private TestNode startNodeWithBudget(int bytes) throws IOException {
		return new TestNode(this::bind, new TransportOptions(nextAddress(), TestNode.TIMEOUT,
				TransportOptions.DEFAULT_MAX_FRAME_BYTES, 10, 10, bytes, 65536, null, PacketProtocol.UDP))
			.start();
	}

	private PendingQuery openQuery(Cluster cluster) {
		PendingQuery query = cluster.query(QueryRequest.of("open", new byte[0]).withTimeout(Duration.ofHours(1)),
				new QueryListener() {
				});
		finish(query.sent());
		return query;
	}

	private InternalCluster createCluster(TransportFactory factory) {
		InetSocketAddress address = nextAddress();
		return InternalCluster.create(ClusterConfig.of(MemberlistConfig.lan(Addresses.format(address))
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(address.getAddress()).withBindPort(address.getPort()))),
				GossipHooks.none(), factory);
	}

	private TestNode startNode() throws IOException {
		return new TestNode(this::bind, TransportOptions.of(nextAddress(), TestNode.TIMEOUT)).start();
	}

	private InetSocketAddress nextAddress() {
		return this.simulated ? this.simulation.nextAddress()
				: new InetSocketAddress(TestNode.LOOPBACK.getAddress(), Ports.reserve());
	}

	private Transport bind(TransportOptions options) throws IOException {
		Transport transport = (this.simulated ? this.simulation.transportFactory() : NettyTransportFactory.shared())
			.bind(options);
		this.transports.add(transport);
		return transport;
	}

	private void onLoop(NodeRuntime runtime, Runnable task) {
		finish(CompletableFuture.runAsync(task, runtime::execute));
	}

	private <T> T finish(CompletionStage<T> stage) {
		CompletableFuture<T> future = stage.toCompletableFuture();
		expect(() -> assertThat(future).isDone());
		return future.join();
	}

	private void expect(Runnable assertion) {
		if (this.simulated) {
			this.simulation.runFor(Duration.ofSeconds(1));
			assertion.run();
		}
		else {
			eventually(assertion::run);
		}
	}

	private Object throwBug() {
		throw this.bug;
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

}
