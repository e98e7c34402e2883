package io.membership.test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.QuorumState;
import io.membership.jobs.internal.JobsRuntime;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asserts that each job has reached the instance that will keep it. Otherwise, a test
 * could call a job while it moves to a new instance, and it would run nowhere. Requires
 * the optional jobs module.
 */
final class JobReadiness {

	private JobReadiness() {
	}

	static void require(List<? extends ApplicationContext> applications, int clusterSize) {
		Map<String, Coordination> byMember = applications.stream()
			.filter((context) -> context.getEnvironment()
				.getProperty("membership.quorum.size", Integer.class, 1) <= clusterSize)
			.flatMap((context) -> context.getBeanProvider(JobsRuntime.class).stream())
			.collect(Collectors.toMap((jobs) -> jobs.node().membership().name(), JobsRuntime::coordination));
		byMember.forEach((name, member) -> {
			assertThat(member.quorum().status().state()).as("quorum of %s", name).isEqualTo(QuorumState.PRESENT);
			member.jobs().forEach((job) -> requireFinalOwner(name, job, byMember));
		});
	}

	private static void requireFinalOwner(String name, Job job, Map<String, Coordination> byMember) {
		List<Job> copies = byMember.values().stream().flatMap((member) -> find(member, job).stream()).toList();
		// A run keeps its job, and can last for the whole test.
		if (!job.isCandidate() || copies.stream().anyMatch(Job::isRunning)) {
			return;
		}
		List<String> ranking = byMember.values()
			.iterator()
			.next()
			.owners()
			.withDefaultTags(Map.of())
			.owners(job.key(), Integer.MAX_VALUE)
			.stream()
			.map(ClusterMember::name)
			.toList();
		assertThat(ranking).as("possible owners of %s", job).containsAll(byMember.keySet());
		Optional<String> owner = ranking.stream()
			.filter((each) -> Optional.ofNullable(byMember.get(each))
				.flatMap((member) -> find(member, job))
				.filter(Job::isCandidate)
				.isPresent())
			.findFirst();
		assertThat(job.owner().map(ClusterMember::name)).as("owner of %s on %s", job, name).isEqualTo(owner);
		if (owner.equals(Optional.of(name))) {
			job.tryStart().orElseThrow(() -> new AssertionError(name + " cannot start " + job + " yet")).close();
		}
	}

	private static Optional<Job> find(Coordination member, Job job) {
		return member.jobs().stream().filter((each) -> each.key().equals(job.key())).findFirst();
	}

}
