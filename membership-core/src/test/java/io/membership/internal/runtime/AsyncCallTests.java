package io.membership.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class AsyncCallTests {

	private final ManualRuntime runtime = new ManualRuntime();

	private final List<@Nullable String> answers = new ArrayList<>();

	private final AsyncCall asyncCall = new AsyncCall(this.runtime, this.runtime.blockingExecutor());

	@Test
	void theResultArrivesOnTheLoopAndTheNextCallCanFollow() {
		this.asyncCall.<String>start(() -> "one", this.answers::add);
		assertThat(this.asyncCall.isInProgress()).isTrue();
		assertThatIllegalStateException()
			.isThrownBy(() -> this.asyncCall.<String>start(() -> "two", this.answers::add));
		this.runtime.runOneBlockingTask();
		assertThat(this.answers).as("before the loop runs").isEmpty();
		assertThat(this.asyncCall.isInProgress()).isTrue();
		this.runtime.run(Duration.ZERO);
		assertThat(this.answers).containsExactly("one");
		assertThat(this.asyncCall.isInProgress()).isFalse();
	}

	@Test
	void aCallThatThrowsEndsWithoutAResult() {
		this.asyncCall.<String>start(() -> {
			throw new OutOfMemoryError("simulated");
		}, this.answers::add);
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(this.runtime::runOneBlockingTask);
		this.runtime.run(Duration.ZERO);
		assertThat(this.answers).containsExactly((String) null);
		assertThat(this.asyncCall.isInProgress()).isFalse();
	}

	@Test
	void aCallThatCannotBeSubmittedIsNotPending() {
		Executor full = (task) -> {
			throw new OutOfMemoryError("simulated");
		};
		AsyncCall impossible = new AsyncCall(this.runtime, full);
		assertThatExceptionOfType(OutOfMemoryError.class)
			.isThrownBy(() -> impossible.<String>start(() -> "one", this.answers::add));
		assertThat(impossible.isInProgress()).isFalse();
	}

}
