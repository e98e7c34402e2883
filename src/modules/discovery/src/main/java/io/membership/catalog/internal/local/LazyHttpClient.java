package io.membership.catalog.internal.local;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 client that starts its thread with the first request, and ends it when it
 * is closed. Follows no redirects. Thread-safe.
 */
public final class LazyHttpClient {

	private final HttpClient.Builder builder;

	private @Nullable HttpClient client;

	private boolean closed;

	public LazyHttpClient(HttpClient.Builder builder) {
		this.builder = builder.followRedirects(HttpClient.Redirect.NEVER).version(HttpClient.Version.HTTP_1_1);
	}

	/** Sends a request. The result fails if the client is closed. */
	public synchronized <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request,
			HttpResponse.BodyHandler<T> handler) {
		if (this.closed) {
			return CompletableFuture.failedFuture(new IOException("The HTTP client is closed"));
		}
		if (this.client == null) {
			this.client = this.builder.build();
		}
		return this.client.sendAsync(request, handler);
	}

	/** Aborts the requests in flight, and does not wait for them. */
	public synchronized void close() {
		this.closed = true;
		if (this.client != null) {
			this.client.shutdownNow();
		}
	}

}
