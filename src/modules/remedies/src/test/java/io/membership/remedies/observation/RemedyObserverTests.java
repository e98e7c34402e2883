package io.membership.remedies.observation;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.remedies.Remedy;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;

/** Observations of the steps of remedies. */
class RemedyObserverTests {

	private final List<String> stopped = new ArrayList<>();

	private final Remedy remedy = mock(Remedy.class);

	private final ClusterMember member = mock(ClusterMember.class);

	private Remedy observed;

	@BeforeEach
	void observe() {
		given(this.remedy.name()).willReturn("restart");
		given(this.member.name()).willReturn("shop-1\n");
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig().observationHandler(new Recorder());
		this.observed = new MicrometerRemedyObserver(registry, null, "eu").observe(this.remedy);
	}

	@Test
	void aStepIsObservedUntilItIsComplete() {
		CompletableFuture<Void> restart = new CompletableFuture<>();
		given(this.remedy.recover(any())).willAnswer((call) -> restart);
		this.observed.recover(this.member);
		assertThat(this.stopped).isEmpty();
		restart.complete(null);
		assertThat(this.stopped).containsExactly(
				"restart recover, membership.remedy [cluster=eu, member=shop-1\\n, remedy=restart, step=recover]");
	}

	@Test
	void aStepThatFailsEndsWithItsReason() {
		given(this.remedy.isolate(any()))
			.willAnswer((call) -> CompletableFuture.failedFuture(new IllegalStateException("no such host")));
		this.observed.isolate(this.member);
		assertThat(this.stopped).singleElement().asString().endsWith("step=isolate] no such host");
	}

	@Test
	void anObservedRemedyPassesOnEveryCall() throws ReflectiveOperationException {
		for (Method method : Remedy.class.getMethods()) {
			Object[] arguments = Arrays.stream(method.getParameterTypes())
				.map((type) -> (type == boolean.class) ? (Object) true : this.member)
				.toArray();
			method.invoke(this.observed, arguments);
		}
		assertThat(mockingDetails(this.remedy).getInvocations()).extracting((call) -> call.getMethod().getName())
			.contains(Arrays.stream(Remedy.class.getMethods()).map(Method::getName).toArray(String[]::new));
	}

	private final class Recorder implements ObservationHandler<Observation.Context> {

		@Override
		public void onStop(Observation.Context context) {
			String keys = context.getAllKeyValues()
				.stream()
				.map((KeyValue key) -> key.getKey() + "=" + key.getValue())
				.sorted()
				.collect(Collectors.joining(", ", "[", "]"));
			Throwable error = context.getError();
			RemedyObserverTests.this.stopped.add(context.getContextualName() + ", " + context.getName() + " " + keys
					+ ((error != null) ? " " + error.getMessage() : ""));
		}

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

	}

}
