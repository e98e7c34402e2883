package io.membership.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.membership.ClusterMember;
import io.membership.channel.StateChannel;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

class ReportUpdateTests {

	private static final int WHOLE = 1;

	private static final int UPDATE = 2;

	private final StateChannel channel = mock();

	private final Job job = mock();

	private final List<Integer> formats = new ArrayList<>();

	private final MemberReports reports;

	ReportUpdateTests() {
		willAnswer((call) -> this.formats.add((int) call.<byte[]>getArgument(0)[0])).given(this.channel)
			.broadcast(any());
		given(this.job.key()).willReturn("billing");
		this.reports = new MemberReports(SimulatedCluster.of(1).start().member(1).cluster(), new LastRuns());
	}

	@Test
	void aWholeReportIsSentOnlyAfterAPeerHasJoined() {
		join("peer");
		assertThat(runJob()).containsExactly(WHOLE, UPDATE);
		assertThat(runJob()).containsExactly(UPDATE, UPDATE);
		join("new");
		assertThat(runJob()).containsExactly(WHOLE, UPDATE);
	}

	@Test
	void anUpdateWithoutItsBaseCausesAnExchangeWithTheSender() {
		join("peer");
		runJob();
		this.reports.merge(MemberReports.encodeUpdate(Map.of(), "peer",
				new MemberReports.Report(1, 20, QuorumState.PRESENT, new TreeSet<>(), new TreeSet<>()), 10));
		then(this.channel).should().exchangeSoon("peer");
	}

	private void join(String name) {
		this.reports.memberChanged(ClusterMember.of(name, Map.of()), true);
	}

	/** Returns the formats in which the start and the end of a run are broadcast. */
	private List<Integer> runJob() {
		this.formats.clear();
		for (boolean running : List.of(true, false)) {
			given(this.job.isRunning()).willReturn(running);
			this.reports.broadcastChanges(this.channel, QuorumState.PRESENT, List.of(this.job), true);
		}
		return this.formats;
	}

}
