package io.membership.cluster.internal.members;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.membership.cluster.Cluster;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LocalTags;
import io.membership.cluster.internal.config.DefaultClusterConfig;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.ChannelSupport;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the tags of this member: those set by the application, and those that
 * advertise its channels.
 */
public final class TagAnnouncer implements ChannelSupport {

	private static final Logger logger = LoggerFactory.getLogger(TagAnnouncer.class);

	/** Members that speak an older Serf protocol have only one tag. */
	private static final int FIRST_PROTOCOL_WITH_TAGS = 3;

	private final ClusterContext context;

	private final Memberlist memberlist;

	private final ClusterView view;

	private final LocalTags tags;

	/**
	 * Held while an announcement is encoded and queued. The application and the event
	 * loop both announce, and the last announcement must have the latest tags of both.
	 */
	private final Object announceLock = new Object();

	private final long runId;

	/**
	 * The run id if this member has channels, negative if it has closed the last one, and
	 * otherwise 0. Peers can thus distinguish a member that closed its channels from one
	 * that restarted without any.
	 */
	private volatile long channelsTagValue;

	private volatile @Nullable String scope;

	/** Written on the event loop, while holding {@link #announceLock}. */
	private boolean started;

	public TagAnnouncer(ClusterContext context, Memberlist memberlist, ClusterView view, LocalTags tags) {
		this.context = context;
		this.memberlist = memberlist;
		this.view = view;
		this.tags = tags;
		this.runId = memberlist.runId();
	}

	/**
	 * Returns the encoded tags for the first announcement of this run, including those
	 * that modules have set during the start. If these followed separately, a Serf agent
	 * would coalesce that update with the join and skip its {@code member-join} handlers.
	 */
	public byte[] startAnnouncing() {
		synchronized (this.announceLock) {
			this.started = true;
			return encode(withChannelsTag(this.tags.get(), this.channelsTagValue));
		}
	}

	/** Changes the tags set by the application, see {@link Cluster#updateTags(Map)}. */
	public CompletableFuture<Void> updateTags(Map<String, String> set, Predicate<String> remove) {
		synchronized (this.announceLock) {
			Map<String, String> wanted = new TreeMap<>(this.tags.get());
			wanted.keySet().removeIf(remove);
			wanted.putAll(set);
			byte[] encoded = encode(withChannelsTag(wanted, this.channelsTagValue));
			this.tags.set(wanted);
			return this.started ? this.memberlist.updateMetadata(encoded) : CompletableFuture.completedFuture(null);
		}
	}

	@Override
	public void checkTagFits() {
		int protocol = this.context.config().protocolVersion();
		if (protocol < FIRST_PROTOCOL_WITH_TAGS) {
			throw new IllegalStateException("A channel needs Serf protocol " + FIRST_PROTOCOL_WITH_TAGS
					+ " or higher, but it is set to " + protocol);
		}
		// Check the negated run ID, which is one character longer. The tag takes that
		// value when the last channel closes.
		encode(withChannelsTag(this.tags.get(), -this.runId));
	}

	@Override
	public void setTagRequired(boolean wanted) {
		if (wanted) {
			this.channelsTagValue = this.runId;
		}
		else if (this.channelsTagValue != 0) {
			this.channelsTagValue = -this.runId;
		}
	}

	@Override
	public long taggedRunId(byte[] metadata) {
		return AnnouncedTags.decodeRunId(metadata);
	}

	@Override
	public void announceScope(@Nullable String value) {
		synchronized (this.announceLock) {
			this.scope = value;
			if (this.started && this.channelsTagValue != 0) {
				this.context.runtime().execute(this::announce);
			}
		}
	}

	@Override
	public @Nullable String taggedScope(byte[] metadata) {
		return AnnouncedTags.decodeTag(metadata, SCOPE_TAG);
	}

	@Override
	public void announceTagChange() {
		MemberEntry self = this.view.get(this.context.name());
		if (this.started && self != null
				&& (self.supportsChannels() ? self.runId() : -self.runId()) != this.channelsTagValue) {
			announce();
		}
	}

	private void announce() {
		try {
			synchronized (this.announceLock) {
				this.memberlist.updateMetadata(encode(withChannelsTag(this.tags.get(), this.channelsTagValue)));
			}
		}
		catch (IllegalArgumentException ex) {
			logger.warn(
					"Adding the tag {} would exceed the tag size limit, so other members will not use channels with this one: {}",
					ChannelSupport.TAG, SafeText.of(ex.getMessage()));
		}
	}

	private byte[] encode(Map<String, String> announced) {
		return DefaultClusterConfig.encodeTags(announced, this.context.config().protocolVersion());
	}

	/** The scope only saves work, so it yields to any other tag. */
	private Map<String, String> withChannelsTag(Map<String, String> tags, long channels) {
		Map<String, String> all = new TreeMap<>(tags);
		if (channels != 0) {
			all.put(ChannelSupport.TAG, AnnouncedTags.formatChannelsTag(channels));
			all.compute(SCOPE_TAG, (_, _) -> this.scope);
			if (Tags.encodedSize(all, this.context.config().protocolVersion()) > Tags.MAX_BYTES) {
				all.remove(SCOPE_TAG);
			}
		}
		return all;
	}

}
