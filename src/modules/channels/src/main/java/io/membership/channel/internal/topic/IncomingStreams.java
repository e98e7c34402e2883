package io.membership.channel.internal.topic;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;

import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * Holds the streams of one run of another member. A run has one stream for each topic, so
 * the first stream of a topic that the local member uses is never evicted. The others are
 * discarded anyway or forged, and their number is limited. Confined to the event loop.
 */
final class IncomingStreams {

	/** Leaves room for all maps of a sender, which this member may be about to open. */
	private static final int MAX_EVICTABLE_STREAMS = 320;

	/** The number of event streams that are kept even before their topic is opened. */
	private static final int MAX_EVENT_STREAMS = 8;

	private final Peers peers;

	private final Function<String, @Nullable LocalTopic> topicLookup;

	private final Map<StreamId, ReceiveStream> streams = new LinkedHashMap<>(2);

	private final Set<String> topicsWithFirstStream = new HashSet<>(2);

	/** The candidates for eviction, least recently used first. */
	private final SequencedSet<ReceiveStream> evictable = new LinkedHashSet<>(2);

	private int eventStreams;

	IncomingStreams(Peers peers, Function<String, @Nullable LocalTopic> topicLookup) {
		this.peers = peers;
		this.topicLookup = topicLookup;
	}

	@Nullable ReceiveStream get(StreamId id) {
		return this.streams.get(id);
	}

	Collection<ReceiveStream> all() {
		return this.streams.values();
	}

	ReceiveStream getOrCreate(Peer sender, Data data) {
		ReceiveStream stream = get(data.stream());
		if (stream == null) {
			String topic = data.stream().topic();
			stream = new ReceiveStream(this.peers, this.topicLookup, sender, data,
					this.topicsWithFirstStream.add(topic));
			this.streams.put(stream.id, stream);
			if (stream.firstStreamOfTopic && !topic.startsWith(Topic.STATE_PREFIX)
					&& this.eventStreams < MAX_EVENT_STREAMS) {
				this.eventStreams++;
			}
			else if (this.evictable.add(stream) && this.evictable.size() > MAX_EVICTABLE_STREAMS) {
				evictUnlessUsed(this.evictable.removeFirst());
			}
		}
		else if (this.evictable.contains(stream)) {
			this.evictable.addLast(stream);
		}
		return stream;
	}

	private void evictUnlessUsed(ReceiveStream stream) {
		if (stream.firstStreamOfTopic) {
			if (this.topicLookup.apply(stream.id.topic()) != null) {
				return;
			}
			this.topicsWithFirstStream.remove(stream.id.topic());
		}
		this.streams.remove(stream.id);
		stream.close();
	}

}
