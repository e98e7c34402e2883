package io.membership.discovery.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

import ch.qos.logback.classic.Level;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.membership.catalog.CheckDefinition;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.local.BackendSync;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** The HTTP clients of health checks and of Consul run only while the context does. */
class HttpClientLifecycleTests {

	private static final int SERVICES = 10;

	private final Set<URI> deregistrations = ConcurrentHashMap.newKeySet();

	private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

	private final CountDownLatch checkReceived = new CountDownLatch(1);

	private final CountDownLatch consulRequestReceived = new CountDownLatch(1);

	/** Keeps the clients reachable, because the JDK ends a client that is collected. */
	private final Set<Object> retainedBeans = new HashSet<>();

	private volatile boolean responding = true;

	private volatile int checkStatus = 200;

	private HttpServer server;

	private String url;

	private ApplicationContextRunner runner;

	@BeforeEach
	void startServer() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
		this.server.createContext("/health", (exchange) -> respond(exchange, this.checkStatus, this.checkReceived));
		this.server.createContext("/v1", (exchange) -> respond(exchange, 200, this.consulRequestReceived));
		this.server.start();
		this.url = "http://127.0.0.1:" + this.server.getAddress().getPort();
		this.runner = new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipServicesAutoConfiguration.class))
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.profile=local", "membership.services.consul.url=" + this.url,
					"membership.services.consul.timeout=1h");
	}

	@AfterEach
	void stopServer() {
		this.server.stop(0);
	}

	@Test
	@Tag("ci")
	void closingTheContextEndsTheClientsWhileRequestsAreInFlight() {
		this.responding = false;
		try (RecordedLog log = new RecordedLog(BackendSync.class.getName())) {
			this.runner.run((context) -> {
				registerCheckedService(context);
				awaitLatch(this.checkReceived, "a health check");
				awaitLatch(this.consulRequestReceived, "a request to Consul");
				assertThat(clientThreads()).isNotEmpty();
			});
			eventually(() -> assertThat(clientThreads()).isEmpty());
			assertThat(log.messagesAt(Level.WARN)).isEmpty();
		}
	}

	@Test
	void aStoppedContextHasNoClientsAndChecksAndSyncsAgainAfterItsRestart() {
		this.runner.run((context) -> {
			registerCheckedService(context);
			awaitHealthInAllCatalogs(context, HealthStatus.PASSING);
			context.stop();
			eventually(() -> assertThat(clientThreads()).isEmpty());
			this.checkStatus = 429;
			context.start();
			awaitHealthInAllCatalogs(context, HealthStatus.WARNING);
		});
		eventually(() -> assertThat(clientThreads()).isEmpty());
	}

	@Test
	@Tag("ci")
	void closingTheContextCompletesTheDeregistrationsThatTheApplicationHasRequested() {
		this.runner.run((context) -> {
			LocalServices services = context.getBean(LocalServices.class);
			for (int port = 1; port <= SERVICES; port++) {
				services.register(ServiceRegistration.of(ServiceDefinition.of("stock-" + port, port)));
			}
			result(services.whenInSync(), "the sync to Consul");
			result(services.deregisterAll(), "the local deregistration");
		});
		assertThat(this.deregistrations).hasSize(SERVICES);
	}

	private void registerCheckedService(ApplicationContext context) {
		LocalServices services = context.getBean(LocalServices.class);
		this.retainedBeans.add(services);
		result(services.register(ServiceRegistration.of(ServiceDefinition.of("stock", 8080))
			.withChecks(new CheckDefinition.Http("http", URI.create(this.url + "/health"), Duration.ofMillis(50),
					Duration.ofHours(1)))),
				"the registration");
	}

	private static void awaitHealthInAllCatalogs(ApplicationContext context, HealthStatus health) {
		eventually(() -> assertThat(context.getBean(ServiceCatalog.class).instances("stock")).singleElement()
			.satisfies((instance) -> assertThat(instance.health()).isEqualTo(health)));
		result(context.getBean(LocalServices.class).whenInSync(), "the sync to Consul");
	}

	private void respond(HttpExchange exchange, int status, CountDownLatch received) throws IOException {
		received.countDown();
		if (exchange.getRequestURI().getPath().contains("/deregister/")) {
			this.deregistrations.add(exchange.getRequestURI());
		}
		if (this.responding) {
			try (exchange) {
				exchange.sendResponseHeaders(status, 2);
				exchange.getResponseBody().write(new byte[] { '{', '}' });
			}
		}
	}

	private Set<Thread> clientThreads() {
		Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
		threads.removeAll(this.earlierThreads);
		threads.removeIf((thread) -> !thread.getName().matches("(HttpClient|membership-consul)-.*"));
		return threads;
	}

}
