package io.membership.gossip.internal.sync;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.gossip.Diagnosis;
import io.membership.gossip.SeedProvider;
import org.jspecify.annotations.Nullable;

/**
 * Queries a {@link SeedProvider} before the member starts, because the advertise address
 * depends on the route to the seeds. The first join reuses the result, since the provider
 * may be slow and must not be called concurrently. Thread-safe.
 */
public final class EarlySeeds implements SeedProvider {

	private final SeedProvider provider;

	private final AtomicReference<@Nullable CompletableFuture<List<String>>> early = new AtomicReference<>();

	public EarlySeeds(SeedProvider provider) {
		this.provider = provider;
	}

	/**
	 * Queries the provider. Called at most once, before {@link #seeds()}.
	 * @param blocking runs the call
	 * @return completes with the addresses, or exceptionally if the provider fails
	 */
	CompletableFuture<List<String>> ask(Executor blocking) {
		CompletableFuture<List<String>> answer = CompletableFuture.supplyAsync(() -> {
			try {
				return this.provider.seeds();
			}
			catch (Exception ex) {
				throw new CompletionException(ex);
			}
		}, blocking);
		this.early.set(answer);
		return answer;
	}

	@Override
	public List<String> seeds() throws Exception {
		CompletableFuture<List<String>> answer = this.early.getAndSet(null);
		if (answer == null) {
			return this.provider.seeds();
		}
		try {
			return answer.get();
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof Exception cause) ? cause : ex;
		}
	}

	@Override
	public String description() {
		return this.provider.description();
	}

	@Override
	public List<Diagnosis.Provider> answers() {
		return this.provider.answers();
	}

}
