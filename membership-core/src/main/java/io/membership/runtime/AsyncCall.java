package io.membership.runtime;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application questions, one at a time, and takes the answers on the event loop.
 * Every question ends, also if it throws or if there is no memory left, so that the next
 * one can follow. Used on the event loop.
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
		Runnable round = new Round<T>(question, answer);
		this.executor.execute(round);
		this.open = true;
	}

	/**
	 * One question. The same object asks and returns, because later there may be no
	 * memory.
	 */
	private final class Round<T> implements Runnable {

		static {
			CatchClauses.prepare(OutOfMemoryError.class);
		}

		private final Supplier<? extends @Nullable T> question;

		private final Consumer<? super @Nullable T> answer;

		private boolean asked;

		private @Nullable T result;

		private Round(Supplier<? extends @Nullable T> question, Consumer<? super @Nullable T> answer) {
			this.question = question;
			this.answer = answer;
		}

		@Override
		public void run() {
			if (this.asked) {
				answered();
				return;
			}
			this.asked = true;
			try {
				this.result = this.question.get();
			}
			finally {
				comeBack();
			}
		}

		private void comeBack() {
			try {
				AsyncCall.this.runtime.execute(this);
			}
			catch (OutOfMemoryError ex) {
				if (!AsyncCall.this.runtime.inEventLoop()) {
					throw ex;
				}
				answered();
			}
		}

		private void answered() {
			AsyncCall.this.open = false;
			this.answer.accept(this.result);
		}

	}

}
