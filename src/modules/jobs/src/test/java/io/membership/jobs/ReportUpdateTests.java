package io.membership.jobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

import io.membership.ClusterMember;
import io.membership.channel.StateChannel;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

class ReportUpdateTests {

	private static final int WHOLE = 1;

	private static final int UPDATE = 2;

	private final InternalMemberlist memberlist = mock();

	private final StateChannel channel = mock();

	private final Job job = mock();

	private final List<Integer> formats = new ArrayList<>();

	private final MemberReports reports;

	ReportUpdateTests() {
		InternalMembership membership = mock(InternalMembership.class,
				delegatesTo(SimulatedCluster.of(1).start().member(1).cluster()));
		willReturn(this.memberlist).given(membership).memberlist();
		willAnswer((call) -> this.formats.add((int) call.<byte[]>getArgument(0)[0])).given(this.channel)
			.broadcast(any());
		given(this.job.key()).willReturn("billing");
		this.reports = new MemberReports(membership, new LastRuns());
	}

	@Test
	void wholeReportsAreSentOnlyWhileAPeerWithChannelsHasNotAnnouncedUpdates() {
		join("agent", 0);
		join("current", 0xff);
		assertThat(runJob()).containsExactly(WHOLE, UPDATE);
		join("earlier", 4 | 16 | 64);
		assertThat(runJob()).containsExactly(WHOLE, WHOLE);
		this.reports.memberChanged(ClusterMember.of("earlier", Map.of()), false);
		assertThat(runJob()).containsExactly(UPDATE, UPDATE);
		join("new", 0xff);
		assertThat(runJob()).containsExactly(WHOLE, UPDATE);
	}

	@Test
	void anUpdateWithoutItsBaseCausesAnExchangeWithTheSender() {
		join("peer", 0xff);
		runJob();
		this.reports.merge(MemberReports.encodeUpdate(Map.of(), "peer",
				new MemberReports.Report(1, 20, QuorumState.PRESENT, new TreeSet<>(), new TreeSet<>()), 10));
		then(this.channel).should().exchangeSoon("peer");
	}

	private void join(String name, int capabilities) {
		DefaultMember member = mock();
		given(member.state())
			.willReturn(new Message.NodeState(name, null, 0, null, 1, 0, null, capabilities, 1, false));
		given(this.memberlist.gossipMember(name)).willReturn(Optional.of(member));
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
