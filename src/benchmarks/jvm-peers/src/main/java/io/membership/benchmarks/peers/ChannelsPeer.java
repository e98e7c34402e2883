package io.membership.benchmarks.peers;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.benchmarks.cluster.Peer;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.gossip.Membership;

/** This library's members with reliable topics. */
abstract class ChannelsPeer implements Peer {

	private final List<TopicMetrics> metrics = new CopyOnWriteArrayList<>();

	ChannelsPeer() {
		// another peer brings native epoll, which the starter does not include
		System.setProperty("io.netty.transport.noNative", "true");
	}

	/** Includes a member in the counts. */
	final void count(Membership member) {
		this.metrics.add(InternalChannels.of(Channels.of(member)).metrics());
	}

	@Override
	public final Map<String, Long> counts() {
		return Map.of(SEGMENTS, sum(Counter.SEGMENTS), RETRANSMITS, sum(Counter.RETRANSMITS));
	}

	private long sum(Counter counter) {
		return this.metrics.stream().mapToLong((member) -> member.count(counter)).sum();
	}

}
