package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.membership.internal.spi.Futures;

/** A blocking lookup on its own thread. */
final class PendingLookup<T> {

	private final CompletableFuture<List<T>> result = new CompletableFuture<>();

	PendingLookup(Callable<List<T>> lookup) {
		Thread.ofPlatform().daemon().name("membership-dns").start(() -> {
			try {
				this.result.complete(lookup.call());
			}
			catch (Throwable ex) {
				this.result.completeExceptionally(ex);
			}
		});
	}

	/** Returns whether the lookup ends within a time. */
	boolean endsWithin(Duration limit) {
		return Futures.await(this.result, limit);
	}

	/** Waits until the lookup has ended, which the timeouts of a DNS client ensure. */
	void awaitEnd() {
		this.result.handle((records, failure) -> true).join();
	}

	boolean hasFoundRecords() {
		return this.result.isDone() && !this.result.isCompletedExceptionally() && !this.result.join().isEmpty();
	}

	/** Returns whether a server has replied to this ended lookup, even with an error. */
	boolean hasReply() {
		return !this.result.isCompletedExceptionally() || this.result.exceptionNow() instanceof ErrorReplyException;
	}

	/** Waits for the result. */
	List<T> records() throws IOException {
		try {
			return this.result.get();
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof IOException failure) ? failure : new IOException(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("The lookup was interrupted");
		}
	}

}
