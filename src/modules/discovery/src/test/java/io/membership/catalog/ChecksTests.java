package io.membership.catalog;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.local.CheckProbe;
import io.membership.catalog.internal.local.CheckProbe.Result;
import io.membership.catalog.internal.local.SocketCheckProbe;
import io.membership.testing.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Reports that expire and checks on a timer, in virtual time; HTTP and TCP on sockets.
 */
class ChecksTests {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** Like the runtime of a member, it ignores new timers after the shutdown. */
	private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(1, new DiscardPolicy());

	private final SocketCheckProbe probe = new SocketCheckProbe(this.threads, this::runAfter);

	private HttpServer server;

	private volatile int status = 200;

	private final AtomicInteger requests = new AtomicInteger();

	@BeforeEach
	void start() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.setExecutor(this.threads);
		this.server.createContext("/health", (exchange) -> {
			this.requests.incrementAndGet();
			exchange.getResponseHeaders().add("Location", "/secret");
			byte[] body = "all is\nwell".getBytes();
			exchange.sendResponseHeaders(this.status, body.length);
			exchange.getResponseBody().write(body);
			exchange.close();
		});
		this.server.createContext("/endless", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			try (OutputStream out = exchange.getResponseBody()) {
				while (true) {
					out.write(new byte[65536]);
				}
			}
		});
		this.server.createContext("/drip", (exchange) -> {
			exchange.sendResponseHeaders(200, 1000);
			exchange.getResponseBody().write('x');
			exchange.getResponseBody().flush();
		});
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
		this.timer.shutdownNow();
		this.threads.shutdownNow();
	}

	private void runAfter(Duration delay, Runnable task) {
		this.timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	@Test
	void theStatusCodeDeterminesTheResult() throws Exception {
		assertThat(http("/health", 60).status()).isEqualTo(HealthStatus.PASSING);
		assertThat(http("/health", 60).output()).isEqualTo("HTTP 200: all is\\nwell");
		this.status = 429;
		assertThat(http("/health", 60).status()).isEqualTo(HealthStatus.WARNING);
		this.status = 503;
		assertThat(http("/health", 60).status()).isEqualTo(HealthStatus.CRITICAL);
	}

	@Test
	void aRedirectIsNotFollowedAndIsCritical() throws Exception {
		this.status = 302;
		assertThat(http("/health", 60).output()).startsWith("HTTP 302");
		assertThat(http("/health", 60).status()).isEqualTo(HealthStatus.CRITICAL);
		assertThat(this.requests).hasValue(2);
	}

	@Test
	void onlyTheBeginningOfAnEndlessBodyIsRead() throws Exception {
		assertThat(http("/endless", 60).status()).isEqualTo(HealthStatus.PASSING);
	}

	@Test
	@Tag("ci")
	void aBodyThatNeverEndsDoesNotOutlastTheTimeout() throws Exception {
		Result finding = http("/drip", 1);
		assertThat(finding.status()).isEqualTo(HealthStatus.CRITICAL);
		assertThat(finding.output()).contains("Timeout");
	}

	@Test
	void anUnreachableTargetIsCritical() throws Exception {
		int port = this.server.getAddress().getPort();
		assertThat(tcp(port).status()).isEqualTo(HealthStatus.PASSING);
		port = Ports.reserve();
		assertThat(tcp(port).status()).isEqualTo(HealthStatus.CRITICAL);
		Result finding = find(new CheckDefinition.Http("h", URI.create("http://127.0.0.1:" + port + "/"),
				Duration.ofSeconds(1), Duration.ofMinutes(1)));
		assertThat(finding.status()).isEqualTo(HealthStatus.CRITICAL);
	}

	@Test
	void anHttpCheckAcceptsOnlyHttpUrls() {
		assertThatIllegalArgumentException().isThrownBy(() -> new CheckDefinition.Http("h",
				URI.create("file:///etc/passwd"), Duration.ofSeconds(1), Duration.ofSeconds(1)));
	}

	@Test
	void aServiceIsCriticalUntilItsFirstReportAndAgainWhenTheLastHasExpired() {
		CatalogCluster cluster = new CatalogCluster(1);
		Node node = cluster.start("one");
		LocalServices local = node.services.local();
		local.register(ServiceRegistration.of(ServiceDefinition.of("web", 80))
			.withChecks(new CheckDefinition.Ttl("alive", Duration.ofSeconds(10))));
		cluster.world.advance(Duration.ofSeconds(1));
		assertThat(node.passing("web")).isEmpty();
		for (int i = 0; i < 5; i++) {
			local.report("web", "alive", HealthStatus.PASSING, "fine");
			cluster.world.advance(Duration.ofSeconds(8));
			assertThat(node.passing("web")).containsExactly("one");
		}
		cluster.world.advance(Duration.ofSeconds(3));
		assertThat(node.passing("web")).isEmpty();
		assertThat(local.service("web").orElseThrow().checks()).extracting(CheckResult::output)
			.containsExactly("The application did not report in time");
		CompletableFuture<?> wrong = local.report("web", "other", HealthStatus.PASSING, "");
		cluster.world.advance(Duration.ofSeconds(1));
		assertThatThrownBy(wrong::join).hasMessageContaining("has no TTL check 'other'");
	}

	@Test
	void theHealthIsTheWorstOfAllChecksAndTheStatusSetByTheApplication() {
		CatalogCluster cluster = new CatalogCluster(1);
		Node node = cluster.start("one");
		LocalServices local = node.services.local();
		local.register(ServiceRegistration.of(ServiceDefinition.of("web", 80))
			.withChecks(new CheckDefinition.Ttl("a", Duration.ofHours(1)),
					new CheckDefinition.Ttl("b", Duration.ofHours(1))));
		local.report("web", "a", HealthStatus.PASSING, "");
		local.report("web", "b", HealthStatus.WARNING, "");
		cluster.world.advance(Duration.ofSeconds(1));
		assertThat(local.service("web").orElseThrow().health()).isEqualTo(HealthStatus.WARNING);
		local.setHealth("web", HealthStatus.CRITICAL);
		cluster.world.advance(Duration.ofSeconds(1));
		assertThat(local.service("web").orElseThrow().health()).isEqualTo(HealthStatus.CRITICAL);
		local.setHealth("web", HealthStatus.PASSING);
		local.report("web", "b", HealthStatus.PASSING, "");
		cluster.world.advance(Duration.ofSeconds(1));
		assertThat(node.passing("web")).containsExactly("one");
	}

	@Test
	void aCheckRunsPeriodicallyUntilItsServiceIsGone() throws IOException {
		CatalogCluster cluster = new CatalogCluster(1);
		Node node = cluster.startWithoutCatalog("one");
		List<CheckDefinition> run = new ArrayList<>();
		List<HealthStatus> found = new ArrayList<>(List.of(HealthStatus.PASSING));
		ServiceDiscovery services = new ServiceDiscovery(node.cluster, CatalogConfig.DEFAULT, (check, result) -> {
			run.add(check);
			result.accept(new Result(found.get(0), "as told"));
		});
		services.start();
		services.local()
			.register(ServiceRegistration.of(ServiceDefinition.of("web", 80))
				.withChecks(new CheckDefinition.Tcp("port", "127.0.0.1", 80, Duration.ofSeconds(10),
						Duration.ofSeconds(1))));
		cluster.world.advance(Duration.ofSeconds(100));
		assertThat(run).hasSizeBetween(9, 12);
		assertThat(services.catalog().passing("web")).hasSize(1);
		found.set(0, HealthStatus.CRITICAL);
		cluster.world.advance(Duration.ofSeconds(11));
		assertThat(services.catalog().passing("web")).isEmpty();
		services.local().deregister("web");
		cluster.world.advance(Duration.ofSeconds(1));
		int before = run.size();
		cluster.world.advance(Duration.ofMinutes(1));
		assertThat(run).hasSize(before);
	}

	@EnabledOnOs(OS.LINUX)
	@Test
	void checksThatHangDoNotDelayAnother() throws Exception {
		// with a full backlog the peer does not answer a connect
		try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			List<CompletableFuture<Result>> hanging = new ArrayList<>();
			Duration hour = Duration.ofHours(1);
			for (int i = 0; i < 50; i++) {
				hanging.add(start(new CheckDefinition.Tcp("t", "127.0.0.1", full.getLocalPort(), hour, hour)));
				hanging.add(start(new CheckDefinition.Http("h",
						URI.create("http://127.0.0.1:" + full.getLocalPort() + "/"), hour, hour)));
			}
			assertThat(http("/health", 60).status()).isEqualTo(HealthStatus.PASSING);
			assertThat(tcp(this.server.getAddress().getPort()).status()).isEqualTo(HealthStatus.PASSING);
			assertThat(hanging).filteredOn((check) -> !check.isDone()).hasSizeGreaterThan(90);
			assertThat(
					find(new CheckDefinition.Tcp("t", "127.0.0.1", full.getLocalPort(), hour, Duration.ofMillis(200)))
						.output())
				.startsWith("Timeout");
		}
	}

	@Test
	void hangingLookupsDoNotDelayACheckWhoseNameWasResolvedEarlier() throws Exception {
		CountDownLatch answer = new CountDownLatch(1);
		SocketCheckProbe named = new SocketCheckProbe(this.threads, this::runAfter, (host) -> {
			if (host.startsWith("lost")) {
				awaitUninterruptibly(answer);
			}
			return InetAddress.getLoopbackAddress();
		});
		Duration hour = Duration.ofHours(1);
		int port = this.server.getAddress().getPort();
		CheckDefinition known = new CheckDefinition.Tcp("t", "known", port, hour, Duration.ofMinutes(1));
		assertThat(result(start(named, known), "the first result").status()).isEqualTo(HealthStatus.PASSING);
		List<CompletableFuture<Result>> lost = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			lost.add(start(named, new CheckDefinition.Tcp("t", "lost" + i, port, hour, hour)));
		}
		assertThat(result(start(named, known), "the second result").status()).isEqualTo(HealthStatus.PASSING);
		assertThat(lost).noneMatch(CompletableFuture::isDone);
		answer.countDown();
		assertThat(result(lost.get(49), "the result of the last").status()).isEqualTo(HealthStatus.PASSING);
	}

	@Test
	void closingTheProbeFailsPendingAndLaterChecks() {
		Duration hour = Duration.ofHours(1);
		CountDownLatch answer = new CountDownLatch(1);
		SocketCheckProbe closing = new SocketCheckProbe(this.threads, this::runAfter, (_) -> {
			awaitUninterruptibly(answer);
			return InetAddress.getLoopbackAddress();
		});
		CheckDefinition check = new CheckDefinition.Tcp("t", "slow", this.server.getAddress().getPort(), hour, hour);
		try {
			CompletableFuture<Result> pending = start(closing, check);
			closing.close();
			assertThat(result(pending, "the pending check").status()).isEqualTo(HealthStatus.CRITICAL);
			assertThat(result(start(closing, check), "the later check").status()).isEqualTo(HealthStatus.CRITICAL);
		}
		finally {
			answer.countDown();
		}
	}

	private Result http(String path, int timeoutSeconds) throws Exception {
		return find(new CheckDefinition.Http("h",
				URI.create("http://127.0.0.1:" + this.server.getAddress().getPort() + path), Duration.ofSeconds(1),
				Duration.ofSeconds(timeoutSeconds)));
	}

	private Result tcp(int port) throws Exception {
		return find(new CheckDefinition.Tcp("t", "127.0.0.1", port, Duration.ofSeconds(1), Duration.ofMinutes(1)));
	}

	private Result find(CheckDefinition check) throws Exception {
		return result(start(check), "the result of the check");
	}

	private CompletableFuture<Result> start(CheckDefinition check) {
		return start(this.probe, check);
	}

	private static CompletableFuture<Result> start(CheckProbe probe, CheckDefinition check) {
		CompletableFuture<Result> found = new CompletableFuture<>();
		probe.probe(check, found::complete);
		return found;
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
