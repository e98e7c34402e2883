package io.membership.test;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * The run of a test with one seed: provides its cluster, and reports how to replay it.
 */
record SeedRun(long seed, SimulatedCluster.Builder builder, AtomicBoolean anySeedFailed)
		implements
			TestTemplateInvocationContext,
			ParameterResolver,
			TestExecutionExceptionHandler {

	@Override
	public String getDisplayName(int invocationIndex) {
		return "seed " + this.seed;
	}

	@Override
	public List<Extension> getAdditionalExtensions() {
		return List.of(this);
	}

	@Override
	public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
		Class<?> type = parameter.getParameter().getType();
		return type == SimulatedCluster.class || type == SimulatedCluster.Builder.class;
	}

	@Override
	public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
		return (parameter.getParameter().getType() == SimulatedCluster.Builder.class) ? this.builder
				: this.builder.started().stream().findFirst().orElseGet(this.builder::start);
	}

	@Override
	public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
		if (failure instanceof TestAbortedException) {
			throw failure;
		}
		this.anySeedFailed.set(true);
		throw new AssertionError(describeFailure(failure), failure);
	}

	private String describeFailure(Throwable failure) {
		String message = String.valueOf(failure.getMessage());
		String replay = "Failed with seed " + this.seed + "; replay it with -D"
				+ ClusterSimulationExtension.SEED_PROPERTY + "=" + this.seed + "\n";
		String timelines = this.builder.started()
			.stream()
			.map(SimulatedCluster::timeline)
			.filter((timeline) -> !message.contains(timeline))
			.collect(Collectors.joining("\n"));
		return replay + message + (timelines.isEmpty() ? "" : "\n" + timelines);
	}

}
