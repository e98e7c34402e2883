package io.membership.remedies;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import io.membership.Addresses;
import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A remedy that sends a POST request for each step, with a JSON body such as
 * {@code {"step": "recover", "member": "node-3", "address": "10.0.0.3:7946", "tags":
 * {}}}. The step fails unless the response status is 2xx. Redirects are not followed.
 *
 * @since 0.1.0
 */
public final class HttpRemedy implements Remedy {

	private static final JsonMapper mapper = new JsonMapper();

	private final String name;

	private final Map<RemedyStep, URI> targets;

	private final @Nullable String token;

	private final Duration timeout;

	private final HttpClient client;

	/**
	 * Creates the remedy.
	 * @param name the name of the remedy
	 * @param targets the URL for each supported step, with the scheme {@code http} or
	 * {@code https}
	 * @param token the bearer token to send, or {@code null}
	 * @param timeout the request timeout
	 * @throws IllegalArgumentException if there is no URL, or one has another scheme
	 */
	public HttpRemedy(String name, Map<RemedyStep, URI> targets, @Nullable String token, Duration timeout) {
		if (targets.isEmpty()) {
			throw new IllegalArgumentException("The remedy has no URL");
		}
		for (URI target : targets.values()) {
			if (target.getHost() == null
					|| !("http".equals(target.getScheme()) || "https".equals(target.getScheme()))) {
				throw new IllegalArgumentException(
						"The URL of a remedy must start with http:// or https:// and have a host");
			}
		}
		this.name = name;
		this.targets = Map.copyOf(targets);
		this.token = token;
		this.timeout = timeout;
		this.client = HttpClient.newBuilder()
			.followRedirects(HttpClient.Redirect.NEVER)
			.connectTimeout(timeout)
			.build();
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public Set<RemedyStep> steps() {
		return this.targets.keySet();
	}

	@Override
	public CompletionStage<?> isolate(ClusterMember member) {
		return send(RemedyStep.ISOLATE, member);
	}

	@Override
	public CompletionStage<?> recover(ClusterMember member) {
		return send(RemedyStep.RECOVER, member);
	}

	@Override
	public CompletionStage<?> undo(ClusterMember member) {
		return send(RemedyStep.UNDO, member);
	}

	private CompletionStage<?> send(RemedyStep step, ClusterMember member) {
		Map<String, Object> body = new LinkedHashMap<>();
		body.put("step", step.text());
		body.put("member", member.name());
		body.put("address", Addresses.format(member.address()));
		body.put("tags", member.tags());
		HttpRequest.Builder request = HttpRequest.newBuilder(this.targets.get(step))
			.timeout(this.timeout)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(mapper.writeValueAsString(body)));
		if (this.token != null) {
			request.header("Authorization", "Bearer " + this.token);
		}
		return this.client.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding()).thenAccept((response) -> {
			if (response.statusCode() / 100 != 2) {
				throw new CompletionException(new IOException("the response status was " + response.statusCode()));
			}
		});
	}

	/** Omits the token and the URLs, which may contain secrets. */
	@Override
	public String toString() {
		return "HttpRemedy[" + this.name + ", " + this.targets.keySet() + "]";
	}

}
