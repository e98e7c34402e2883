package io.membership.test;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a method once for each seed, until it fails. */
final class ClusterSimulationExtension implements TestTemplateInvocationContextProvider {

	static final String SEED_PROPERTY = "membership.simulation.seed";

	@Override
	public boolean supportsTestTemplate(ExtensionContext context) {
		return AnnotationSupport.isAnnotated(context.getTestMethod(), ClusterSimulation.class);
	}

	@Override
	public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
		ClusterSimulation simulation = AnnotationSupport
			.findAnnotation(context.getTestMethod(), ClusterSimulation.class)
			.orElseThrow();
		AtomicBoolean failed = new AtomicBoolean();
		return seedsToRun(context, simulation).takeWhile((seed) -> !failed.get())
			.mapToObj((seed) -> new SeedRun(seed, SimulatedCluster.of(simulation.members()).seed(seed), failed));
	}

	private static LongStream seedsToRun(ExtensionContext context, ClusterSimulation simulation) {
		return context.getConfigurationParameter(SEED_PROPERTY)
			.map((seed) -> LongStream.of(Long.parseLong(seed.strip())))
			.orElseGet(() -> LongStream.rangeClosed(1, simulation.seeds()));
	}

}
