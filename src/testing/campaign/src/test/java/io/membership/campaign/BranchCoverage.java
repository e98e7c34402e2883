package io.membership.campaign;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.ChannelMetrics;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;

/**
 * The rare branches that a campaign has taken, as the members have counted them. Without
 * them a campaign that finds nothing proves nothing.
 */
final class BranchCoverage {

	/** The number of processes that have taken each branch. */
	private final Map<String, Integer> processes = new TreeMap<>();

	/** Records the counters of a process. */
	synchronized void add(MemberRun run) {
		MemberlistMetrics gossip = InternalMemberlist.of(run.cluster.memberlist()).metrics();
		note(MemberlistMetrics.Counter.values(), gossip::count);
		note(MemberlistMetrics.ProbeOutcome.values(), gossip::probes);
		note(MemberlistMetrics.SuspicionOutcome.values(), gossip::suspicions);
		MemberlistMetrics.dropReasons().forEach((reason) -> note("dropped " + reason, gossip.drops(reason)));
		note(ClusterMetrics.Counter.values(), InternalCluster.of(run.cluster).metrics()::count);
		note(TopicMetrics.Counter.values(), InternalChannels.of(Channels.of(run.cluster)).metrics()::count);
		ServiceDiscovery.Components discovery = run.services.components();
		if (discovery != null) {
			note(ChannelMetrics.Counter.values(), discovery.channel().metrics()::count);
		}
	}

	private <T extends Enum<T>> void note(T[] counters, Count<T> count) {
		for (T counter : counters) {
			note(counter.getDeclaringClass().getEnclosingClass().getSimpleName() + " " + counter, count.of(counter));
		}
	}

	private void note(String branch, long count) {
		this.processes.merge(branch, (count > 0) ? 1 : 0, Integer::sum);
	}

	/** Returns the branches of a list that no process has taken. */
	synchronized List<String> missing(List<String> wanted) {
		return wanted.stream().filter((branch) -> this.processes.getOrDefault(branch, 0) == 0).toList();
	}

	/** A table in Markdown, the rarest first. */
	@Override
	public synchronized String toString() {
		return "\n## Branches\n\n| branch | taken by so many processes |\n| --- | --- |\n" + this.processes.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue())
			.map((branch) -> "| " + branch.getKey() + " | " + branch.getValue() + " |\n")
			.collect(Collectors.joining());
	}

	private interface Count<T> {

		long of(T counter);

	}

}
