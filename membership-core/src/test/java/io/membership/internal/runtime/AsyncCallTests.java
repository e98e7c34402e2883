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

	private final AsyncCall asyncCall = new AsyncCall(this.runtime, this.runtime.blocking());

	@Test
	void theResultArrivesOnTheLoopAndTheNextCallCanFollow() {
		this.asyncCall.<String>ask(() -> "one", this.answers::add);
		assertThat(this.asyncCall.isOpen()).isTrue();
		assertThatIllegalStateException().isThrownBy(() -> this.asyncCall.<String>ask(() -> "two", this.answers::add));
		this.runtime.runOneBlockingTask();
		assertThat(this.answers).as("before the loop runs").isEmpty();
		assertThat(this.asyncCall.isOpen()).isTrue();
		this.runtime.run(Duration.ZERO);
		assertThat(this.answers).containsExactly("one");
		assertThat(this.asyncCall.isOpen()).isFalse();
	}

	@Test
	void aCallThatThrowsEndsWithoutAResult() {
		this.asyncCall.<String>ask(() -> {
			throw new OutOfMemoryError("simulated");
		}, this.answers::add);
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(this.runtime::runOneBlockingTask);
		this.runtime.run(Duration.ZERO);
		assertThat(this.answers).containsExactly((String) null);
		assertThat(this.asyncCall.isOpen()).isFalse();
	}

	@Test
	void aCallThatCannotBeSubmittedIsNotPending() {
		Executor full = (task) -> {
			throw new OutOfMemoryError("simulated");
		};
		AsyncCall impossible = new AsyncCall(this.runtime, full);
		assertThatExceptionOfType(OutOfMemoryError.class)
			.isThrownBy(() -> impossible.<String>ask(() -> "one", this.answers::add));
		assertThat(impossible.isOpen()).isFalse();
	}

}
