package io.membership.runtime;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application questions, one at a time, and takes the answers on the event loop.
 * Every question ends, also if it throws, so that the next one can follow. Used on the
 * event loop.
 */
@Internal
public final class AsyncCall {

	private final NodeRuntime runtime;

	private final Executor executor;

	private boolean open;

	/**
	 * Creates an inquiry without a question.
	 * @param runtime the event loop
	 * @param executor runs the questions
	 */
	public AsyncCall(NodeRuntime runtime, Executor executor) {
		this.runtime = runtime;
		this.executor = executor;
	}

	/**
	 * Returns whether a question has no answer yet.
	 * @return {@code true} until the answer arrives on the event loop
	 */
	public boolean isOpen() {
		return this.open;
	}

	/**
	 * Asks a question.
	 * @param question runs on the executor
	 * @param answer receives the result on the event loop; {@code null} if the question
	 * has thrown an exception
	 * @param <T> type of the result
	 * @throws IllegalStateException if another question {@linkplain #isOpen() is open}
	 */
	public <T> void ask(Supplier<? extends @Nullable T> question, Consumer<? super @Nullable T> answer) {
		if (this.open) {
			throw new IllegalStateException("a question is open");
		}
		this.executor.execute(() -> run(question, answer));
		this.open = true;
	}

	private <T> void run(Supplier<? extends @Nullable T> question, Consumer<? super @Nullable T> answer) {
		T result = null;
		try {
			result = question.get();
		}
		finally {
			deliver(result, answer);
		}
	}

	private <T> void deliver(@Nullable T result, Consumer<? super @Nullable T> answer) {
		this.runtime.execute(() -> {
			this.open = false;
			answer.accept(result);
		});
	}

}
