package io.membership.repository.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.metrics.TopicMeters;
import io.membership.jobs.Coordination;
import io.membership.jobs.OnOwner;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.actuate.JobMeters;
import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.spi.LocalNode;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One run of an application in the simulator: a member, a job, and their meters.
 */
final class Instance {

	private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

	private final SimulatedMember member;

	private final Coordination coordination;

	/** Retained because a registry refers to the sources of its meters weakly. */
	private final List<MeterBinder> binders = new ArrayList<>();

	Instance(SimulatedMember member, int quorumSize) {
		LocalNode node = new LocalNode(member.cluster());
		this.member = member;
		this.coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT.withSize(quorumSize));
		GenericApplicationContext context = new GenericApplicationContext();
		context.refresh();
		// registered after the refresh, so it lists the task but starts no scheduler
		ScheduledAnnotationBeanPostProcessor scheduling = new ScheduledAnnotationBeanPostProcessor();
		context.getBeanFactory().registerSingleton("scheduling", scheduling);
		GuardPostProcessor guard = new GuardPostProcessor(context, () -> new JobsRuntime(node, this.coordination));
		scheduling.postProcessAfterInitialization(guard.postProcessAfterInitialization(new Billing(), "billing"),
				"billing");
		guard.afterSingletonsInstantiated();
		guard.configureTasks(new ScheduledTaskRegistrar());
		guard.onTasksScheduled();
		List.of(new ClusterMeters(node, Tags.empty()),
				new TopicMeters(InternalChannels.of(Channels.of(member.cluster())).metrics(), Tags.empty()),
				new JobMeters(this.coordination.quorum(), guard, Tags.empty()))
			.forEach(this::addMeters);
	}

	void addMeters(MeterBinder binder) {
		this.binders.add(binder);
		binder.bindTo(this.registry);
	}

	void start() {
		this.member.start();
		this.coordination.start();
	}

	SimulatedMember member() {
		return this.member;
	}

	boolean hasQuorum() {
		return this.coordination.quorum().isPresent();
	}

	/** Returns the values by series, as Prometheus' text format writes them. */
	Map<String, String> scrape() {
		// a new reason for drops is registered on the common pool
		assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES)).isTrue();
		return this.registry.scrape()
			.lines()
			.filter((line) -> !line.startsWith("#"))
			.collect(Collectors.toMap((line) -> line.substring(0, line.lastIndexOf(' ')),
					(line) -> line.substring(line.lastIndexOf(' ') + 1)));
	}

	static class Billing {

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		public void bill() {
		}

	}

}
