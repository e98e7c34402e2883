package io.membership.catalog.internal.consul;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.membership.catalog.CatalogBackend;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.internal.local.LazyHttpClient;
import io.membership.catalog.internal.local.TruncatingBodySubscriber;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WorkerPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the local services with a Consul agent through its HTTP API. Each service has
 * a TTL check that the member renews, so Consul marks the services critical if the member
 * stops. The agent's other services and checks, including those of {@code consul maint},
 * are neither listed nor changed.
 * <p>
 * Metadata that Consul would reject is renamed or omitted, and the change is logged.
 */
public final class ConsulCatalogBackend implements CatalogBackend {

	private static final Logger logger = LoggerFactory.getLogger(ConsulCatalogBackend.class);

	private static final int NOT_FOUND = 404;

	/** Enough for thousands of services on one agent. */
	private static final int MAX_RESPONSE_BYTES = 8 * 1024 * 1024;

	private final Supplier<String> memberName;

	private final ConsulConfig config;

	private volatile Connection connection;

	private final Map<String, ConsulService> registrationsByLocalId = new ConcurrentHashMap<>();

	/** Takes a supplier, because the member name can change after a restart. */
	public ConsulCatalogBackend(Supplier<String> memberName, ConsulConfig config) {
		this.memberName = memberName;
		this.config = config;
		this.connection = Connection.of(config);
	}

	/** Makes a closed backend usable again. */
	public void reopen() {
		close();
		this.connection = Connection.of(this.config);
	}

	/** Fails pending and later calls, and ends the threads. Does not block. */
	public void close() {
		this.connection.client().close();
		this.connection.workers().close();
	}

	@Override
	public String name() {
		return "consul";
	}

	@Override
	public CompletableFuture<Collection<ServiceEntry>> list() {
		return fetchResponseBody("GET", "/v1/agent/services", null)
			.thenCombine(fetchResponseBody("GET", "/v1/agent/checks", null), (services, checks) -> {
				Object allChecks = Json.parse(checks);
				Collection<ServiceEntry> entries = new ArrayList<>();
				Json.asMap(Json.parse(services)).forEach((consulId, service) -> {
					String id = ConsulService.localId(this.memberName.get(), service);
					if (id != null) {
						entries.add(toServiceEntry(id, service, Json.field(allChecks, checkId(consulId))));
					}
				});
				return entries;
			});
	}

	/**
	 * Converts a service that Consul lists. The translation to Consul's format cannot be
	 * reversed, so this returns the original definition if Consul still holds what was
	 * sent. Otherwise, it returns a placeholder that differs from the local service,
	 * which makes the full sync repair the entry.
	 */
	private ServiceEntry toServiceEntry(String id, @Nullable Object service, @Nullable Object check) {
		ConsulService sent = this.registrationsByLocalId.get(id);
		return new ServiceEntry((sent != null && sent.matchesListedService(service)) ? sent.originalDefinition()
				: ServiceDefinition.of(id, 0), switch (Json.textField(check, "Status")) {
					case "passing" -> HealthStatus.PASSING;
					case "warning" -> HealthStatus.WARNING;
					default -> HealthStatus.CRITICAL;
				});
	}

	@Override
	public CompletableFuture<@Nullable Void> register(ServiceEntry entry) {
		if (entry.service().name().equalsIgnoreCase("consul")) {
			return CompletableFuture.failedFuture(
					new IllegalArgumentException("The service name 'consul' is reserved for Consul's servers"));
		}
		ConsulService service = new ConsulService(this.memberName.get(), entry.service());
		logTranslationProblems(service, this.registrationsByLocalId.put(entry.service().id(), service));
		Map<String, Object> check = new LinkedHashMap<>();
		check.put("CheckID", checkId(service.id()));
		check.put("Name", "Health reported by the member");
		check.put("TTL", this.config.timeToLive().toMillis() + "ms");
		check.put("Status", entry.health().text());
		if (!this.config.deregisterAfter().isZero()) {
			check.put("DeregisterCriticalServiceAfter", this.config.deregisterAfter().toMillis() + "ms");
		}
		// Consul keeps the old status of a check that is registered again, so update the
		// status separately.
		return fetchResponseBody("PUT", "/v1/agent/service/register", Json.write(service.registrationBody(check)))
			.thenCompose((done) -> updateCheck(entry))
			.thenAccept(this::requireSuccessfulBody);
	}

	private static void logTranslationProblems(ConsulService service, @Nullable ConsulService before) {
		String id = SafeText.of(service.originalDefinition().id());
		if (!service.renamedKeys().isEmpty()
				&& (before == null || !service.renamedKeys().equals(before.renamedKeys()))) {
			logger.info("Metadata keys of service '{}' that are renamed in Consul: {}", id, service.renamedKeys());
		}
		if (!service.translationProblems().isEmpty()
				&& (before == null || !service.translationProblems().equals(before.translationProblems()))) {
			logger.warn("Service '{}' is registered in Consul with limitations: {}", id,
					String.join("; ", service.translationProblems()));
		}
	}

	@Override
	public CompletableFuture<@Nullable Void> deregister(String id) {
		this.registrationsByLocalId.remove(id);
		return sendRequest("PUT", "/v1/agent/service/deregister/" + ConsulService.toConsulId(this.memberName.get(), id),
				null)
			.thenAccept((response) -> {
				// With ACLs, Consul 1.7 responds with 500 if the service is already gone.
				if (response.statusCode() != NOT_FOUND && !response.body().startsWith("Unknown service")) {
					requireSuccessfulBody(response);
				}
			});
	}

	/**
	 * Renews the TTL check of the service, and restores a service that the agent has
	 * lost.
	 */
	@Override
	public CompletableFuture<@Nullable Void> confirm(ServiceEntry entry) {
		if (entry.health() == HealthStatus.CRITICAL) {
			// Consul removes a service that stays critical, along with any maintenance
			// mode that an operator has set. Registering it again restarts that timer.
			return register(entry);
		}
		return updateCheck(entry)
			.thenCompose((response) -> isSuccess(response) ? CompletableFuture.completedFuture(null) : register(entry));
	}

	@Override
	public Duration timeToLive() {
		return this.config.timeToLive();
	}

	private CompletableFuture<HttpResponse<String>> updateCheck(ServiceEntry entry) {
		return sendRequest("PUT",
				"/v1/agent/check/update/"
						+ checkId(ConsulService.toConsulId(this.memberName.get(), entry.service().id())),
				Json.write(Map.of("Status", entry.health().text())));
	}

	private static String checkId(String consulId) {
		return "membership:" + consulId;
	}

	private CompletableFuture<String> fetchResponseBody(String method, String path, @Nullable String body) {
		return sendRequest(method, path, body).thenApply(this::requireSuccessfulBody);
	}

	private CompletableFuture<HttpResponse<String>> sendRequest(String method, String path, @Nullable String body) {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(baseUrl() + path))
			.timeout(this.config.timeout())
			.method(method,
					(body != null) ? HttpRequest.BodyPublishers.ofString(body) : HttpRequest.BodyPublishers.noBody());
		if (body != null) {
			request.header("Content-Type", "application/json");
		}
		String token = this.config.token();
		if (token != null) {
			request.header("X-Consul-Token", token);
		}
		return this.connection.client()
			.sendAsync(request.build(), (info) -> HttpResponse.BodySubscribers
				.mapping(new TruncatingBodySubscriber(MAX_RESPONSE_BYTES), ConsulCatalogBackend::requireCompleteBody));
	}

	private static String requireCompleteBody(String body) {
		if (body.getBytes(StandardCharsets.UTF_8).length >= MAX_RESPONSE_BYTES) {
			throw new IllegalStateException("The response of Consul exceeds " + MAX_RESPONSE_BYTES + " bytes");
		}
		return body;
	}

	private String baseUrl() {
		String url = this.config.url().toString();
		return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
	}

	private static boolean isSuccess(HttpResponse<String> response) {
		return response.statusCode() / 100 == 2;
	}

	private String requireSuccessfulBody(HttpResponse<String> response) {
		if (!isSuccess(response)) {
			// A proxy's error page may quote the request, so mask the token.
			String token = this.config.token();
			String reason = (token != null) ? response.body().replace(token, "***") : response.body();
			throw new CompletionException(
					new IOException("Consul responded with " + response.statusCode() + ": " + SafeText.of(reason)));
		}
		return response.body();
	}

	private record Connection(LazyHttpClient client, WorkerPool workers) {

		static Connection of(ConsulConfig config) {
			// With the default executor, the client shuts down permanently if the process
			// cannot start a thread.
			WorkerPool workers = new WorkerPool("membership-consul");
			return new Connection(
					new LazyHttpClient(HttpClient.newBuilder().executor(workers).connectTimeout(config.timeout())),
					workers);
		}

	}

}
