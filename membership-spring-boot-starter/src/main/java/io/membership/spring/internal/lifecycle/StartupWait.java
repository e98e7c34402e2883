package io.membership.spring.internal.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.membership.internal.spi.ArrivalException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks the startup until a future of the member completes. The future must limit the
 * wait, because Spring's shutdown interrupts the startup only in
 * {@link Thread.State#WAITING}.
 */
public final class StartupWait {

	private static final Logger logger = LoggerFactory.getLogger(StartupWait.class);

	private StartupWait() {
	}

	/**
	 * Waits for a future.
	 * @return its result, or {@code null} if it has timed out or the member has stopped
	 * @throws MembershipJoinException if the member was refused or lacks the cluster's
	 * state, or if the application stops meanwhile
	 */
	public static <T extends @Nullable Object> @Nullable T await(CompletableFuture<T> future) {
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof ArrivalException failure) {
				throw new MembershipJoinException(failure.problem(), failure.action());
			}
			logger.debug("Startup continues after a timeout, or because the member has stopped", ex);
			return null;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw MembershipJoinException.interrupted();
		}
	}

}
