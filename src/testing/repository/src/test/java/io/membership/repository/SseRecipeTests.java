package io.membership.repository;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.bus.internal.RemoteEvents;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the recipe for server-sent events in the messaging guide, on Reactor Netty. */
@Tag("ci")
class SseRecipeTests {

	private static final String RELOAD = "event:reload data:all";

	private static final String END = "end of stream";

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@AutoClose
	private static ExampleApplication examples;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(examples.type("Application"), Server.class)
		.withBuilder((builder) -> builder.web(WebApplicationType.REACTIVE)
			.resourceLoader(new DefaultResourceLoader(examples.loader())))
		.withProperties("spring.config.name=none", "server.address=127.0.0.1", "server.port=0",
				"server.shutdown=graceful", "spring.lifecycle.timeout-per-shutdown-phase=10m",
				"membership.suspicion.multiplier=60");

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Client> clients = new ArrayList<>();

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		examples = new ExampleApplication(folder, "Notices", "NoticesTests");
	}

	@AfterEach
	void disconnect() throws IOException {
		for (Client client : this.clients) {
			client.body.close();
		}
	}

	@Test
	void noticesThatArePostedConcurrentlyReachTheClientsOfBothInstancesInTheOrderOfEachPublisher() throws Exception {
		startBoth();
		List<Client> listening = List.of(connect("a"), connect("a"), connect("b"));
		List<String> publishers = List.of("a1", "a2", "b1", "b2");
		publishers.stream()
			.map((publisher) -> CompletableFuture.runAsync(
					() -> texts(publisher).forEach((text) -> post(publisher.substring(0, 1), text)), this.threads))
			.toList()
			.forEach((posts) -> Eventually.result(posts, "the last post"));
		for (Client client : listening) {
			List<String> received = client.next(200);
			for (String publisher : publishers) {
				assertThat(received).filteredOn((event) -> event.contains(publisher))
					.containsExactlyElementsOf(texts(publisher).map(SseRecipeTests::data).toList());
			}
		}
	}

	@Test
	void aNoticeThatArrivesWhileAnotherIsBeingEmittedIsNotDropped() throws Exception {
		ConfigurableApplicationContext a = this.applications.start("a");
		Client client = connect("a");
		CountDownLatch emitting = new CountDownLatch(1);
		CountDownLatch released = new CountDownLatch(1);
		Flux<?> stream = ReflectionTestUtils.invokeMethod(a.getBean(examples.type("Notices")), "stream");
		stream.skip(1).next().subscribe((event) -> {
			emitting.countDown();
			Eventually.blockUntil(released, "the second notice");
		});
		Thread second = new Thread(() -> a.publishEvent(notice("second")));
		try {
			this.threads.execute(() -> a.publishEvent(notice("first")));
			Eventually.awaitLatch(emitting, "the first notice");
			second.start();
			await("the second listener call")
				.until(() -> second.getState() == Thread.State.BLOCKED || !second.isAlive());
		}
		finally {
			released.countDown();
		}
		await("the end of the second listener call").until(() -> !second.isAlive());
		post("a", "third");
		assertThat(client.next(2)).containsExactly(data("first"), data("second"));
	}

	@Test
	void aNoticeIsPublishedOnAThreadThatMayBlock() {
		Queue<Thread> publishers = new ConcurrentLinkedQueue<>();
		this.applications.start("a").addApplicationListener(ApplicationListener.forPayload((payload) -> {
			if (payload.equals(notice("Hello"))) {
				publishers.add(Thread.currentThread());
			}
		}));
		post("a", "Hello");
		assertThat(publishers).hasSize(1).noneMatch(Schedulers::isNonBlockingThread);
	}

	@Test
	void aLostRemoteEventMakesTheClientsReload() throws Exception {
		startBoth();
		Client client = connect("a");
		// What a sender does when it has to discard an event
		Object channel = ReflectionTestUtils.getField(this.applications.get("b").getBean(RemoteEvents.class),
				"channel");
		ReflectionTestUtils.invokeMethod(channel, "sendLossMarker");
		post("b", "after");
		assertThat(client.next()).isEqualTo(RELOAD);
		assertThat(client.next()).isEqualTo(data("after"));
	}

	@Test
	void aClientThatStopsReadingGetsItsBacklogAndTheEndOfItsStreamWhileAnotherGetsEverything() throws Exception {
		ConfigurableApplicationContext a = this.applications.start("a");
		Client stalled = connect("a");
		Client reading = connect("a");
		String padding = "x".repeat(8000);
		int count = 0;
		// The socket buffers fill first, and their size depends on the operating system
		while (subscribers(a) == 2 && count < 10_000) {
			String text = count++ + padding;
			a.publishEvent(notice(text));
			assertThat(reading.next()).isEqualTo(data(text));
		}
		assertThat(subscribers(a)).as("subscribers after %d notices", count).isOne();
		post("a", "after");
		assertThat(reading.next()).isEqualTo(data("after"));
		int backlog = 0;
		for (String event = stalled.next(); !event.equals(END); event = stalled.next()) {
			assertThat(event).isEqualTo(data(backlog++ + padding));
		}
		assertThat(backlog).isBetween(1000, count - 1);
	}

	@Test
	void aNewClientGetsNewNoticesAfterTheLastClientHasDisconnected() throws Exception {
		ConfigurableApplicationContext a = this.applications.start("a");
		connect("a").body.close();
		eventually(() -> assertThat(subscribers(a)).isZero());
		post("a", "unheard");
		Client client = connect("a");
		post("a", "Hello");
		assertThat(client.next()).isEqualTo(data("Hello"));
	}

	@Test
	void closingTheContextEndsOpenStreamsAndThoseOfClientsThatConnectLater() throws Exception {
		ConfigurableApplicationContext a = this.applications.start("a");
		Client early = connect("a");
		CountDownLatch connected = new CountDownLatch(1);
		a.addApplicationListener((event) -> {
			if (event instanceof ContextClosedEvent) {
				Eventually.blockUntil(connected, "the late client");
			}
		});
		CompletableFuture<Void> closing = CompletableFuture.runAsync(a::close, this.threads);
		try {
			assertThat(early.next()).isEqualTo(END);
			assertThat(connect("a").next()).isEqualTo(END);
		}
		finally {
			connected.countDown();
		}
		Eventually.result(closing, "the shutdown");
	}

	@Test
	void closingAChildContextLeavesTheStreamsOpen() throws Exception {
		ConfigurableApplicationContext a = this.applications.start("a");
		Client client = connect("a");
		try (GenericApplicationContext child = new GenericApplicationContext(a)) {
			child.refresh();
		}
		post("a", "Hello");
		assertThat(client.next()).isEqualTo(data("Hello"));
	}

	@Test
	void thePrintedTestsPass() {
		assertThat(examples.runTests("NoticesTests")).isEqualTo(2);
	}

	private void startBoth() {
		for (ConfigurableApplicationContext instance : List.of(this.applications.start("a"),
				this.applications.start("b"))) {
			eventually(() -> assertThat(instance.getBean(ClusterTemplate.class).members()).hasSize(2));
		}
	}

	/** Opens a stream and reads its first event. */
	private Client connect(String instance) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(uri(instance)).timeout(Eventually.TIMEOUT).build();
		HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
		Client client = new Client(response.body());
		this.clients.add(client);
		assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
		assertThat(client.next()).isEqualTo(RELOAD);
		return client;
	}

	/**
	 * Uses a new connection. If one is reused immediately after a response from another
	 * thread, Reactor Netty can consider it busy forever, which holds the shutdown.
	 */
	private void post(String instance, String text) {
		try {
			HttpURLConnection connection = (HttpURLConnection) uri(instance).toURL().openConnection(Proxy.NO_PROXY);
			connection.setRequestProperty("Connection", "close");
			connection.setRequestProperty("Content-Type", "application/json");
			connection.setReadTimeout((int) Eventually.TIMEOUT.toMillis());
			connection.setDoOutput(true);
			connection.getOutputStream().write(json(text).getBytes(StandardCharsets.UTF_8));
			assertThat(connection.getResponseCode()).isEqualTo(200);
			connection.disconnect();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private URI uri(String instance) {
		return URI
			.create("http://127.0.0.1:" + TestApplications.httpPort(this.applications.get(instance)) + "/notices");
	}

	private static int subscribers(ConfigurableApplicationContext instance) {
		Object sink = ReflectionTestUtils.getField(instance.getBean(examples.type("Notices")), "sink");
		return ((Sinks.Many<?>) sink).currentSubscriberCount();
	}

	private static Stream<String> texts(String publisher) {
		return IntStream.range(0, 50).mapToObj((i) -> publisher + "-" + i);
	}

	private static String data(String text) {
		return "data:" + json(text);
	}

	private static String json(String text) {
		return "{\"text\":\"" + text + "\"}";
	}

	private static Object notice(String text) {
		return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(examples.type("Notices$Notice")), text);
	}

	/** Reads only on request, so a test stalls it by not asking for events. */
	private final class Client {

		private final InputStream body;

		private final BufferedReader lines;

		Client(InputStream body) {
			this.body = body;
			this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
		}

		List<String> next(int count) throws Exception {
			List<String> events = new ArrayList<>();
			while (events.size() < count) {
				events.add(next());
			}
			return events;
		}

		/** Returns the fields of the next event, separated by spaces. */
		String next() throws Exception {
			return SseRecipeTests.this.threads.submit(() -> {
				// A space after the colon is optional, and depends on Spring's version
				List<String> fields = this.lines.lines()
					.takeWhile((line) -> !line.isEmpty())
					.map((line) -> line.replaceFirst("^(\\w+:) ", "$1"))
					.toList();
				return fields.isEmpty() ? END : String.join(" ", fields);
			}).get(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		}

	}

	/**
	 * Selects Netty although Tomcat is present, and gives each application separate event
	 * loops, because closing one would stop the global ones.
	 */
	static class Server {

		@Bean
		ReactorResourceFactory resources() {
			ReactorResourceFactory resources = new ReactorResourceFactory();
			resources.setUseGlobalResources(false);
			resources.setShutdownQuietPeriod(Duration.ZERO);
			return resources;
		}

		@Bean
		NettyReactiveWebServerFactory webServerFactory(ReactorResourceFactory resources) {
			NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
			factory.setResourceFactory(resources);
			return factory;
		}

	}

}
