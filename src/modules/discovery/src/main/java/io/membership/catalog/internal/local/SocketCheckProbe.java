package io.membership.catalog.internal.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.catalog.CheckDefinition;
import io.membership.catalog.HealthStatus;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.SafeText;

/**
 * Runs HTTP and TCP checks. Redirects are not followed, only a prefix of the body is
 * read, and the timeout covers the whole check, however slowly the target responds. I/O
 * is non-blocking, so a hanging check does not delay others.
 */
public final class SocketCheckProbe implements CheckProbe {

	private static final int MAX_THREADS = 2;

	private static final int MAX_BODY_BYTES = 4096;

	private static final int TOO_MANY_REQUESTS = 429;

	/** Maximum interval for polling a pending connection. */
	private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(64);

	private final Executor executor;

	private final BiConsumer<Duration, Runnable> scheduler;

	private final HostLookup hostLookup;

	private final LazyHttpClient client;

	private final Set<Runnable> cancellations = ConcurrentHashMap.newKeySet();

	private volatile boolean closed;

	public SocketCheckProbe(Executor blocking, BiConsumer<Duration, Runnable> scheduler) {
		this(blocking, scheduler, InetAddress::getByName);
	}

	public SocketCheckProbe(Executor blocking, BiConsumer<Duration, Runnable> scheduler, HostLookup.Resolver resolver) {
		this.executor = new LimitedExecutor(blocking, MAX_THREADS);
		this.client = new LazyHttpClient(HttpClient.newBuilder().executor(this.executor));
		this.scheduler = scheduler;
		this.hostLookup = new HostLookup(resolver, blocking);
	}

	@Override
	public void probe(CheckDefinition check, Consumer<Result> found) {
		switch (check) {
			// Resolve the host first, so that the HTTP client finds it in the JVM's DNS
			// cache. A slow lookup would otherwise block a thread that all checks share.
			case CheckDefinition.Http http -> resolveAndProbe(http.url().getHost(), http.timeout(), found,
					(address, result) -> probeHttp(http, result));
			case CheckDefinition.Tcp tcp -> resolveAndProbe(tcp.host(), tcp.timeout(), found,
					(address, result) -> probeTcp(new InetSocketAddress(address, tcp.port()), result));
			case CheckDefinition.Ttl _ -> {
			}
		}
	}

	private void resolveAndProbe(String host, Duration timeout, Consumer<Result> found,
			BiConsumer<InetAddress, CompletableFuture<Result>> attempt) {
		CompletableFuture<Result> result = new CompletableFuture<>();
		result
			.whenCompleteAsync(
					(finding,
							failure) -> found.accept((failure == null) ? finding
									: new Result(HealthStatus.CRITICAL, describeFailure(failure, timeout))),
					this.executor);
		Runnable cancellation = () -> result.cancel(false);
		this.cancellations.add(cancellation);
		result.whenComplete((finding, failure) -> this.cancellations.remove(cancellation));
		if (this.closed) {
			cancellation.run();
			return;
		}
		this.scheduler.accept(timeout, () -> result.completeExceptionally(new TimeoutException()));
		this.hostLookup.resolveAsync(host).thenAcceptAsync((address) -> {
			if (!result.isDone()) {
				attempt.accept(address, result);
			}
		}, this.executor).exceptionally((failure) -> {
			result.completeExceptionally(failure);
			return null;
		});
	}

	private void probeHttp(CheckDefinition.Http check, CompletableFuture<Result> result) {
		HttpRequest request = HttpRequest.newBuilder(check.url())
			.timeout(check.timeout())
			.header("User-Agent", "membership-health-check")
			.GET()
			.build();
		CompletableFuture<HttpResponse<String>> sent = this.client.sendAsync(request,
				(info) -> new TruncatingBodySubscriber(MAX_BODY_BYTES));
		// The request timeout covers only the response headers, so cancel a request whose
		// body is still arriving when the check times out.
		result.whenComplete((finding, failure) -> sent.cancel(true));
		sent.whenComplete((response, failure) -> {
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else {
				result.complete(new Result(healthForStatusCode(response.statusCode()),
						"HTTP " + response.statusCode() + ": " + SafeText.of(response.body())));
			}
		});
	}

	private static HealthStatus healthForStatusCode(int code) {
		if (code >= 200 && code < 300) {
			return HealthStatus.PASSING;
		}
		return (code == TOO_MANY_REQUESTS) ? HealthStatus.WARNING : HealthStatus.CRITICAL;
	}

	private void probeTcp(InetSocketAddress address, CompletableFuture<Result> result) {
		try {
			SocketChannel channel = SocketChannel.open();
			result.whenComplete((finding, failure) -> closeQuietly(channel));
			channel.configureBlocking(false);
			channel.connect(address);
			pollConnection(channel, result, Duration.ofMillis(1));
		}
		catch (IOException | RuntimeException ex) {
			result.completeExceptionally(ex);
		}
	}

	/**
	 * Polls a pending connection, which avoids a dedicated thread or selector.
	 */
	private void pollConnection(SocketChannel channel, CompletableFuture<Result> result, Duration next) {
		if (result.isDone()) {
			return;
		}
		try {
			if (channel.finishConnect()) {
				result.complete(new Result(HealthStatus.PASSING, "connected"));
				return;
			}
			Duration later = (next.compareTo(MAX_POLL_INTERVAL) < 0) ? next.multipliedBy(2) : next;
			this.scheduler.accept(next, () -> this.executor.execute(() -> pollConnection(channel, result, later)));
		}
		catch (IOException ex) {
			result.completeExceptionally(ex);
		}
	}

	private static void closeQuietly(SocketChannel channel) {
		try {
			channel.close();
		}
		catch (IOException ex) {
			// The check already has its result.
		}
	}

	private static String describeFailure(Throwable failure, Duration timeout) {
		Throwable cause = Futures.unwrapCompletionException(failure);
		if (cause instanceof TimeoutException) {
			return "Timeout: no answer within " + timeout.toMillis() + " ms";
		}
		return SafeText.of(cause.getClass().getSimpleName() + ": " + cause.getMessage());
	}

	@Override
	public void close() {
		this.closed = true;
		this.cancellations.forEach(Runnable::run);
		this.client.close();
	}

}
