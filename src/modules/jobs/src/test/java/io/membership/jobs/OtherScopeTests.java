package io.membership.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.jobs.internal.scope.JobScopes;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which members a starting one waits for to learn the last runs of its jobs. */
class OtherScopeTests {

	private final Coordinations coordinations = new Coordinations(QuorumConfig.DEFAULT);

	private final SimulatedCluster cluster = SimulatedCluster.of(3).seed(1).start();

	/** A peer that announces no scope at all may be an older instance. */
	@ParameterizedTest
	@CsvSource({ "billing, , true", ", billing, true", "orders, billing, false", ", , false" })
	void aPeerWithoutTcpDelaysTheStartOnlyIfItMayShareJobs(String jobScope, String mapScope, boolean starts) {
		SimulatedMember peer = this.cluster.member(2);
		InternalChannels channels = InternalChannels.of(Channels.of(peer.cluster()));
		if (jobScope != null) {
			peer.setTags(Map.of(JobScopes.TAG, jobScope));
		}
		if (mapScope != null) {
			channels.announceScope(mapScope);
		}
		SimulatedMember member = this.cluster.member(3);
		member.setTags(Map.of(JobScopes.TAG, "orders"));
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.simulation()
			.network()
			.link(member.address(), peer.address(), LinkConditions.GOOD.withStreamsBlocked());
		this.coordinations.start(List.of(member));
		this.coordinations.of(member).job("daily");
		this.cluster.advance(Duration.ofSeconds(1));
		CompletableFuture<?> fetched = InternalChannels.of(Channels.of(member.cluster())).whenFetched();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(fetched.isDone()).isEqualTo(starts);
	}

}
