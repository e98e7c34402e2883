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
import io.membership.catalog.internal.local.BodyPrefix;
import io.membership.internal.SafeText;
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

	private final Supplier<String> member;

	private final ConsulConfig config;

	private final HttpClient client;

	private final Map<String, ConsulService> registered = new ConcurrentHashMap<>();

	private ConsulCatalogBackend(Supplier<String> member, ConsulConfig config) {
		this.member = member;
		this.config = config;
		this.client = HttpClient.newBuilder()
			.followRedirects(HttpClient.Redirect.NEVER)
			.version(HttpClient.Version.HTTP_1_1)
			.connectTimeout(config.timeout())
			.build();
	}

	/** Takes a supplier, because the member name can change after a restart. */
	public static ConsulCatalogBackend create(Supplier<String> member, ConsulConfig config) {
		return new ConsulCatalogBackend(member, config);
	}

	@Override
	public String name() {
		return "consul";
	}

	@Override
	public CompletableFuture<Collection<ServiceEntry>> list() {
		return call("GET", "/v1/agent/services", null).thenCombine(call("GET", "/v1/agent/checks", null),
				(services, checks) -> {
					Object allChecks = Json.parse(checks);
					Collection<ServiceEntry> entries = new ArrayList<>();
					Json.members(Json.parse(services)).forEach((consulId, service) -> {
						String id = ConsulService.localId(this.member.get(), service);
						if (id != null) {
							entries.add(entry(id, service, Json.field(allChecks, checkId(consulId))));
						}
					});
					return entries;
				});
	}

	/**
	 * The translation loses information, so a service that Consul holds as it was sent is
	 * listed as its original, and any other as a placeholder that equals no entry with an
	 * address.
	 */
	private ServiceEntry entry(String id, @Nullable Object service, @Nullable Object check) {
		ConsulService sent = this.registered.get(id);
		return new ServiceEntry((sent != null && sent.matches(service)) ? sent.original() : ServiceDefinition.of(id, 0),
				switch (Json.text(check, "Status")) {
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
		ConsulService service = new ConsulService(this.member.get(), entry.service());
		logDifferences(service, this.registered.put(entry.service().id(), service));
		Map<String, Object> check = new LinkedHashMap<>();
		check.put("CheckID", checkId(service.id()));
		check.put("Name", "Health reported by the member");
		check.put("TTL", this.config.timeToLive().toMillis() + "ms");
		check.put("Status", entry.health().text());
		if (!this.config.deregisterAfter().isZero()) {
			check.put("DeregisterCriticalServiceAfter", this.config.deregisterAfter().toMillis() + "ms");
		}
		// Consul keeps the status of a check that is registered again
		return call("PUT", "/v1/agent/service/register", Json.write(service.registration(check)))
			.thenCompose((done) -> updateCheck(entry))
			.thenAccept(this::body);
	}

	private static void logDifferences(ConsulService service, @Nullable ConsulService before) {
		String id = SafeText.of(service.original().id());
		if (!service.renamed().isEmpty() && (before == null || !service.renamed().equals(before.renamed()))) {
			logger.info("Metadata keys of service '{}' that are renamed in Consul: {}", id, service.renamed());
		}
		if (!service.problems().isEmpty() && (before == null || !service.problems().equals(before.problems()))) {
			logger.warn("Service '{}' is registered in Consul with limitations: {}", id,
					String.join("; ", service.problems()));
		}
	}

	@Override
	public CompletableFuture<@Nullable Void> deregister(String id) {
		this.registered.remove(id);
		return send("PUT", "/v1/agent/service/deregister/" + ConsulService.id(this.member.get(), id), null)
			.thenAccept((response) -> {
				// With ACLs, Consul 1.7 responds with 500 if the service is already gone
				if (response.statusCode() != NOT_FOUND && !response.body().startsWith("Unknown service")) {
					body(response);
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
			// Restarts the time after which Consul removes a critical service, along with
			// its maintenance mode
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
		return send("PUT",
				"/v1/agent/check/update/" + checkId(ConsulService.id(this.member.get(), entry.service().id())),
				Json.write(Map.of("Status", entry.health().text())));
	}

	private static String checkId(String consulId) {
		return "membership:" + consulId;
	}

	private CompletableFuture<String> call(String method, String path, @Nullable String body) {
		return send(method, path, body).thenApply(this::body);
	}

	private CompletableFuture<HttpResponse<String>> send(String method, String path, @Nullable String body) {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base() + path))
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
		return this.client.sendAsync(request.build(), (info) -> HttpResponse.BodySubscribers
			.mapping(new BodyPrefix(MAX_RESPONSE_BYTES), ConsulCatalogBackend::whole));
	}

	private static String whole(String body) {
		if (body.getBytes(StandardCharsets.UTF_8).length >= MAX_RESPONSE_BYTES) {
			throw new IllegalStateException("The response of Consul exceeds " + MAX_RESPONSE_BYTES + " bytes");
		}
		return body;
	}

	private String base() {
		String url = this.config.url().toString();
		return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
	}

	private static boolean isSuccess(HttpResponse<String> response) {
		return response.statusCode() / 100 == 2;
	}

	private String body(HttpResponse<String> response) {
		if (!isSuccess(response)) {
			// a proxy may quote the request
			String token = this.config.token();
			String reason = (token != null) ? response.body().replace(token, "***") : response.body();
			throw new CompletionException(
					new IOException("Consul responded with " + response.statusCode() + ": " + SafeText.of(reason)));
		}
		return response.body();
	}

}
