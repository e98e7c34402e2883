package io.membership.jobs;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.jobs.internal.guard.SimulatedScheduler;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests a job on two hosts whose members have the same name. */
class ClonedHostTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(0).seed(31).start();

	private final List<InetSocketAddress> hosts = Stream.generate(this.cluster.simulation()::nextAddress)
		.limit(2)
		.toList();

	private final List<Run> runs = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(ints = { 0, 15 })
	@Verifies("startup-namesake")
	void oneCloneRunsTheJobAndTheOtherTakesOverWhenItIsKilled(int delay) {
		start(this.hosts.get(0));
		this.cluster.advance(Duration.ofSeconds(delay));
		start(this.hosts.get(1));
		this.cluster.advance(Duration.ofSeconds(35));
		assertThat(this.runs).hasSizeGreaterThan(20).extracting(Run::trigger).doesNotHaveDuplicates();
		SimulatedMember owner = this.runs.getFirst().member();
		assertThat(this.runs).extracting(Run::member).containsOnly(owner);
		owner.crash();
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(this.runs.getLast().member()).isNotSameAs(owner);
	}

	/** Schedules the job immediately, as with {@code wait-for-join=0s}. */
	private void start(InetSocketAddress host) {
		List<String> addresses = this.hosts.stream().map(Addresses::format).toList();
		SimulatedMember member = this.cluster
			.create("ubuntu", host,
					(config) -> config
						.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(addresses))))
			.start();
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
		coordination.start();
		new SimulatedScheduler(new LocalNode(member.cluster()), coordination).schedule("billing", "* * * * * *",
				(trigger) -> this.runs.add(new Run(member, trigger)));
	}

	private record Run(SimulatedMember member, Instant trigger) {
	}

}
