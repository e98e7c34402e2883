package io.membership.agent.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.internal.spi.Futures;
import io.membership.internal.spi.MessageTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a request.
 *
 * @param error the error message; empty on success
 * @param body the body, sent even with an error; {@code null} if the command has none
 * @param closesConnection whether the connection closes after the reply
 * @param onSent runs when the reply was written or could not be written; {@code null} for
 * none
 */
record RpcReply(String error, byte @Nullable [] body, boolean closesConnection, @Nullable Runnable onSent) {

	private static final RpcReply OK = error("");

	/** Success without a body. */
	static RpcReply ok() {
		return OK;
	}

	static RpcReply error(String text) {
		return new RpcReply(text, null, false, null);
	}

	static RpcReply of(IpcWriter body) {
		return of("", body);
	}

	static RpcReply of(String error, IpcWriter body) {
		return new RpcReply(error, body.toBytes(), false, null);
	}

	/** An error after which the connection closes. */
	static RpcReply fatal(String text) {
		return new RpcReply(text, null, true, null);
	}

	RpcReply whenSent(Runnable action) {
		return new RpcReply(this.error, this.body, this.closesConnection, action);
	}

	CompletionStage<RpcReply> toCompletedStage() {
		return CompletableFuture.completedFuture(this);
	}

	/** Returns a reply without a body, completed when the operation succeeds or fails. */
	static CompletionStage<RpcReply> fromOutcome(CompletionStage<?> work) {
		return work.handle((done, failure) -> (failure != null) ? error(errorMessageOf(failure)) : ok());
	}

	/** Returns the message of a failure. Messages of the core contain no secrets. */
	static String errorMessageOf(Throwable failure) {
		Throwable cause = Futures.unwrapCompletionException(failure);
		String message = (cause instanceof MessageTooLargeException tooLarge) ? tooLarge.serfMessage()
				: cause.getMessage();
		return (message != null && !message.isEmpty()) ? message : cause.getClass().getSimpleName();
	}

	@Override
	public String toString() {
		// Omit the body, because it can hold encryption keys.
		return "RpcReply[error=" + this.error + "]";
	}

}
