package io.membership.console.internal.web;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.membership.console.internal.actuate.ClusterConsoleEndpoint.ConsoleDescriptor;
import io.membership.console.internal.actuate.ClusterConsoleEndpoint.EndpointDescriptor;
import io.membership.console.internal.actuate.ClusterConsoleEndpointWebExtension.EventsDescriptor;
import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryStream;
import io.membership.console.internal.overview.Agreement;
import io.membership.console.internal.overview.MemberCountHistory.Sample;
import io.membership.console.internal.overview.OverviewProvider.Overview;
import io.membership.jobs.internal.actuate.JobsEndpointContributor.JobDescriptor;
import io.membership.jobs.internal.actuate.JobsEndpointContributor.QuorumDescriptor;
import io.membership.spring.internal.actuate.ClusterDescriptor;
import io.membership.spring.internal.actuate.ClusterDescriptor.BroadcastQueue;
import io.membership.spring.internal.actuate.ClusterDescriptor.Counts;
import io.membership.spring.internal.actuate.ClusterDescriptor.Self;
import io.membership.spring.internal.actuate.ClusterEndpointWebExtension.Answer;
import io.membership.spring.internal.actuate.ClusterEndpointWebExtension.QueryResultDescriptor;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint.Key;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint.Keys;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint.Rotation;
import io.membership.spring.internal.actuate.MemberDescriptor;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.web.util.UriUtils;

/**
 * Serves the console with answers of any cluster that a test thinks up, in the form of
 * the real endpoints.
 */
final class ConsoleStub implements AutoCloseable {

	static final String SELF = "shop-1";

	private static final String BASE = "/actuator/";

	private static final String FINDING = """
			{"problem": "The seed 10.20.0.9:7946 does not answer by UDP.",
				"action": "Open UDP port 7946 in both directions.", "at": "2026-12-01T10:00:00Z"}""";

	private final ConsoleFiles files = new ConsoleFiles();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final HttpServer server;

	private final String self;

	volatile ClusterHistory history = new ClusterHistory();

	/** Requests that would have changed the cluster. */
	final List<String> changes = new CopyOnWriteArrayList<>();

	final Map<String, EndpointDescriptor> endpoints = new ConcurrentHashMap<>();

	/** Why the first instance of each service is out of rotation, if it is. */
	volatile String reason = "";

	/** The ID of the check of the local service {@code shop}. */
	volatile String check = "http";

	/** The path that responds with an error. */
	volatile String broken = "";

	/** The maximum number of instances of a service. */
	volatile int instances = 12;

	/** Whether the service {@code stock} has only one instance, which is critical. */
	volatile boolean stockIsDown;

	volatile boolean encrypted = true;

	/** The outcome of a key rotation. */
	volatile Rotation rotation;

	volatile boolean findings = true;

	volatile boolean jobsModule = true;

	volatile BroadcastQueue queue = new BroadcastQueue(0, 0, 0, Map.of());

	/** The results of comparing the member lists, for the members that do not agree. */
	final Map<String, String> deviations = new ConcurrentHashMap<>();

	/** The URL that every member reports for its console. */
	volatile String console = "http://10.20.0.3:8080/actuator/clusterconsole/";

	volatile boolean serf = true;

	volatile String arrival = "found";

	/** How far the member's clock is ahead of the browser's. */
	volatile Duration clockOffset = Duration.ZERO;

	/** The member that a query does not reach. */
	volatile String unreachable = "";

	/** The sections that other modules add to the {@code cluster} endpoint. */
	final Map<String, Object> sections = new ConcurrentHashMap<>();

	/** Requests wait for this, as they do for a frozen process. */
	volatile CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);

	/** Operations wait for this, after they have taken effect. */
	volatile CompletableFuture<Boolean> responding = CompletableFuture.completedFuture(true);

	private volatile Instant startedAt = Instant.now();

	private volatile List<MemberDescriptor> members = List.of();

	ConsoleStub() {
		this(SELF);
	}

	ConsoleStub(String self) {
		this.self = self;
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		for (String name : List.of("cluster", "clusterdiagnosis", "clusterkeys", "clusterservices")) {
			this.endpoints.put(name, new EndpointDescriptor(name, List.of("DELETE", "GET", "POST")));
		}
		this.server.setExecutor(this.threads);
		this.server.createContext("/", this::handle);
		this.server.start();
	}

	/** Shows members of which each seventh has failed. */
	void showMembers(int count) {
		List<MemberDescriptor> all = new ArrayList<>();
		for (int number = 1; number <= count; number++) {
			all.add(member("shop-" + number, (number % 7 == 3) ? "failed" : "alive", number % 11 == 5, number));
		}
		show(all);
	}

	void show(List<MemberDescriptor> all) {
		List<MemberDescriptor> before = this.members;
		this.members = List.copyOf(all);
		for (MemberDescriptor member : all) {
			if (!before.contains(member)) {
				String kind = switch (member.status()) {
					case "alive" -> "joined";
					case "suspect" -> "suspected";
					default -> member.status();
				};
				this.history.add(kind, member.name(), null, member.address());
			}
		}
	}

	/** Begins another run, which knows only the given number of members. */
	void restart(int count) {
		this.history = new ClusterHistory();
		this.members = List.of();
		showMembers(count);
		this.startedAt = Instant.now();
	}

	static MemberDescriptor member(String name, String status, boolean suspect, int number) {
		boolean failed = status.equals("failed");
		String address = (number % 5 == 2) ? "[2001:db8:1234:5678:9abc:def0:1234:5678]:7946"
				: "10.20." + number / 250 + "." + (number % 250 + 1) + ":7946";
		double angle = number * 2.4;
		double distance = 0.0004 + (number % 9) * 0.0011;
		return new MemberDescriptor(name, address, (suspect && !failed) ? "suspect" : status,
				Instant.now().minusSeconds(47L * number * number).toString(),
				new TreeMap<>(Map.of("_cache", "35daf6", "role", (number % 3 == 0) ? "stock" : "shop", "zone",
						"eu-central-1" + "abc".charAt(number % 3), "version", "2026.11." + number % 4)),
				null, null, failed ? false : null, failed ? Instant.now().plus(Duration.ofHours(23)).toString() : null,
				(name.equals(SELF) || failed) ? null : distance * 1000,
				List.of(distance * Math.cos(angle), distance * Math.sin(angle), 0.0), null);
	}

	int port() {
		return this.server.getAddress().getPort();
	}

	String address() {
		return "http://127.0.0.1:" + port() + BASE + "clusterconsole/";
	}

	@Override
	public void close() {
		this.running.complete(true);
		this.responding.complete(true);
		this.server.stop(0);
		this.threads.shutdownNow();
	}

	private void handle(HttpExchange exchange) throws IOException {
		String path = exchange.getRequestURI().getPath().substring(BASE.length());
		this.running.join();
		EndpointDescriptor endpoint = this.endpoints.get(path.split("/")[0]);
		exchange.getResponseHeaders().set("Membership-Member", UriUtils.encode(this.self, StandardCharsets.UTF_8));
		exchange.getResponseHeaders().set("Membership-Run", this.startedAt.toString());
		boolean isStream = EventStreams.MEDIA_TYPE.equals(exchange.getRequestHeaders().getFirst("Accept"));
		if (endpoint != null && !endpoint.methods().contains(exchange.getRequestMethod())) {
			exchange.sendResponseHeaders(405, -1);
			exchange.close();
		}
		else if (!isStream && !path.endsWith("/") && !parameter(exchange, "member", this.self).equals(this.self)) {
			exchange.getResponseHeaders().set("Connection", "close");
			exchange.sendResponseHeaders(421, -1);
			exchange.close();
		}
		else if (!exchange.getRequestMethod().equals("GET")) {
			this.changes.add(exchange.getRequestMethod() + " " + path + " " + exchange.getRequestURI().getQuery() + " "
					+ new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			this.responding.join();
			send(exchange, ConsoleFile.of("application/json", "no-store",
					JsonMapper.shared().writeValueAsBytes(answer(path))));
		}
		else if (path.equals(this.broken)) {
			exchange.sendResponseHeaders(500, -1);
			exchange.close();
		}
		else if (path.equals("clusterconsole/")) {
			send(exchange, this.files.renderIndexPage(null));
		}
		else if (path.startsWith("clusterconsole/") && path.contains(".")) {
			send(exchange, this.files.find(path.substring("clusterconsole/".length())));
		}
		else if (isStream) {
			stream(exchange);
		}
		else if (path.equals("clusterconsole/events")) {
			long after = Long.parseLong(parameter(exchange, "after", "0"));
			send(exchange, ConsoleFile.of("application/json", "no-store",
					JsonMapper.shared().writeValueAsBytes(new EventsDescriptor(this.history.entriesAfter(after)))));
		}
		else {
			send(exchange, ConsoleFile.of("application/json", "no-store",
					JsonMapper.shared().writeValueAsBytes(answer(path))));
		}
	}

	private static String parameter(HttpExchange exchange, String name, String otherwise) {
		for (String pair : Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&")) {
			if (pair.startsWith(name + "=")) {
				return URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8);
			}
		}
		return otherwise;
	}

	private Object answer(String path) {
		List<MemberDescriptor> all = this.members;
		return switch (path) {
			case "clusterconsole" -> new ConsoleDescriptor("clusterconsole", this.serf, new TreeMap<>(this.endpoints),
					this.startedAt.toString(), Instant.now().plus(this.clockOffset).toString());
			case "cluster" -> new ClusterDescriptor("shop-production",
					new Self(this.self, "10.20.0.2:7946", "alive", this.arrival, 0), new Counts(all.size(), 0, 0, 0, 0),
					this.queue, all, sections(all));
			case "clusterconsole/overview" -> overview(all);
			case "clusterkeys" -> this.encrypted
					? new Keys(all.size(), all.size() - 1, 0, null,
							List.of(new Key("5f3a9c01", all.size() - 1, all.size() - 1), new Key("b81e77d2", 2, 0)), Map
								.of(),
							List.of(all.get(all.size() - 1).name()))
					: new Keys(all.size(), all.size(), all.size(),
							all.size() + "/" + all.size() + " nodes reported failure", List.of(),
							all.stream()
								.collect(Collectors.toMap(MemberDescriptor::name,
										(member) -> "Keyring is empty (encryption not enabled)")),
							List.of());
			case "clusterkeys/rotate" -> this.rotation;
			case "clusterservices" -> Map.of("catalog", answer("clusterservices/catalog"), "local",
					Map.of("services", List.of(Map.of("id", "shop", "checks", List.of(Map.of("id", this.check))))));
			case "clusterservices/catalog" ->
				Map.of("stale", false, "services", List.of(service("shop", all), service("stock", this.stockIsDown
						? List.of(member("shop-2", "failed", false, 2)) : all.subList(0, all.size() / 2))));
			case "clusterdiagnosis" -> JsonMapper.shared()
				.readTree(
						"""
								{"findings": [%s],
								"self": {"name": "shop-1", "arrival": "found", "bound": "0.0.0.0:7946", "advertised": "10.20.0.2:7946",
									"reason": "the address of the interface eth0", "members": 3},
								"seeds": [{"seed": "shop.example.org", "targets": [
									{"address": "10.20.0.3:7946", "isSelf": false, "udp": {"roundTrip": "PT0.0012S"},
										"tcp": {"roundTrip": "PT0.0031S"}},
									{"address": "10.20.0.9:7946", "isSelf": false, "udp": {"error": "no answer within 2 s"},
										"tcp": {"roundTrip": "PT0.0044S"}}]}],
								"providers": [], "refusals": [{"reason": "DECRYPT", "count": 7, "peers": ["10.20.9.9", %s]}],
								"condition": {"clock": "2026-12-01T10:00:00Z", "healthScore": 0, "stalls": 0},
								"fingerprints": {"keys": ["5f3a9c01"], "clusterName": "4e8d3260"}}
								"""
							.formatted(this.findings ? FINDING : "",
									JsonMapper.shared().writeValueAsString(all.get(all.size() - 1).name())));
			case "cluster/queries" -> new QueryResultDescriptor(
					all.stream().map(MemberDescriptor::name).filter((name) -> !name.equals(this.unreachable)).toList(),
					List.of(new Answer(this.self, "0.4", "text")), Map.of());
			default -> Map.of();
		};
	}

	private Map<String, Object> sections(List<MemberDescriptor> all) {
		Map<String, Object> result = new HashMap<>(this.sections);
		if (this.jobsModule) {
			result.putAll(Map.of("quorum", quorum(all), "jobs", jobs(all)));
		}
		return result;
	}

	private static QuorumDescriptor quorum(List<MemberDescriptor> all) {
		int answering = (int) all.stream().filter((it) -> it.status().equals("alive")).count();
		int required = all.size() / 2 + 1;
		return new QuorumDescriptor((answering >= required) ? "present" : "lost", answering, required);
	}

	private static List<JobDescriptor> jobs(List<MemberDescriptor> all) {
		return List.of(new JobDescriptor("InvoiceJobs.sendReminders",
				quorum(all).state().equals("present") ? all.get(1).name() : null));
	}

	private Overview overview(List<MemberDescriptor> all) {
		List<Agreement.View> views = all.stream().filter((it) -> !it.status().equals("failed")).map((member) -> {
			String state = this.deviations.getOrDefault(member.name(), "agrees");
			return List.of("silent", "unsupported").contains(state)
					? new Agreement.View(member.name(), state, null, null, null)
					: new Agreement.View(member.name(), state, "5f3a9c01b81e77d2", all.size() - 1, this.console);
		}).toList();
		long now = Instant.now().getEpochSecond();
		return new Overview(now,
				List.of(new Sample(now - 1700, all.size() / 2, 0), new Sample(now - 1400, all.size(), 0),
						new Sample(now - 300, views.size(), all.size() - views.size())),
				new Agreement(Instant.now(), views.size(), views));
	}

	private Map<String, Object> service(String name, List<MemberDescriptor> members) {
		return Map.of("name", name, "stale", false, "instances",
				members.stream()
					.limit(this.instances)
					.map((member) -> Map.of("member", member.name(), "id", name, "address", "10.20.0.7", "port", 8080,
							"tags", List.of("v2"), "metadata",
							(member.name().equals(this.self) && !this.reason.isEmpty()) ? Map.of("_reason", this.reason)
									: Map.of(),
							"status", member.status().equals("failed") ? "critical" : "passing", "stale", false))
					.toList());
	}

	private static void send(HttpExchange exchange, ConsoleFile file) throws IOException {
		try (exchange) {
			if (file == null) {
				exchange.sendResponseHeaders(404, -1);
				return;
			}
			file.headers().forEach(exchange.getResponseHeaders()::set);
			exchange.sendResponseHeaders(200, file.body().length);
			exchange.getResponseBody().write(file.body());
		}
	}

	private void stream(HttpExchange exchange) throws IOException {
		EventStreams.RESPONSE_HEADERS.forEach(exchange.getResponseHeaders()::set);
		exchange.sendResponseHeaders(200, 0);
		OutputStream body = exchange.getResponseBody();
		long after = EventStreams.parseLastEventId(exchange.getRequestHeaders().getFirst("Last-Event-ID"));
		this.history.openStream(after, new HistoryStream.Output() {

			@Override
			public boolean isReady() {
				return true;
			}

			@Override
			public void write(String text) throws IOException {
				body.write(text.getBytes(StandardCharsets.UTF_8));
				body.flush();
			}

			@Override
			public void close() {
				exchange.close();
			}

		}).writePendingEntries();
	}

}
