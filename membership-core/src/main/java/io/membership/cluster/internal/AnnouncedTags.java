package io.membership.cluster.internal;

import java.util.HashMap;
import java.util.Map;

import io.membership.gossip.Member;
import io.membership.gossip.internal.ChannelSupport;
import io.membership.internal.SortedTags;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tags that a member announces: the application's tags, and the decoded tag for
 * channel support. Immutable.
 *
 * @param applicationTags the tags of the application, sorted by name
 * @param supportsChannels whether the member supports channels
 * @param runId its run id, if it has had channels in this run; otherwise 0
 */
public record AnnouncedTags(Map<String, String> applicationTags, boolean supportsChannels, long runId) {

	private static final Logger logger = LoggerFactory.getLogger(AnnouncedTags.class);

	/**
	 * Radix of the run id in the tag that announces channel support; it keeps the tag
	 * short.
	 */
	private static final int RUN_ID_RADIX = 36;

	private static final AnnouncedTags NONE = new AnnouncedTags(Map.of(), false, 0);

	/** Splits all tags of a member. */
	public static AnnouncedTags of(Map<String, String> all) {
		String tag = all.get(ChannelSupport.TAG);
		if (tag == null) {
			return all.isEmpty() ? NONE : new AnnouncedTags(SortedTags.sorted(all), false, 0);
		}
		Map<String, String> own = new HashMap<>(all);
		own.remove(ChannelSupport.TAG);
		own.remove(ChannelSupport.SCOPE_TAG);
		long run = parseRunId(tag);
		return new AnnouncedTags(SortedTags.sorted(own), run >= 0, Math.abs(run));
	}

	/** Returns all tags of a member, sorted by name; none if they are malformed. */
	public static Map<String, String> decode(Member member) {
		try {
			return SortedTags.sorted(Tags.decode(member.metadata()));
		}
		catch (WireException ex) {
			logger.debug("Tags of {} cannot be decoded", member);
			return Map.of();
		}
	}

	/** Returns the run ID in encoded tags, or 0 if they have none or are invalid. */
	public static long decodeRunId(byte[] metadata) {
		String tag = decodeTag(metadata, ChannelSupport.TAG);
		return (tag != null) ? Math.abs(parseRunId(tag)) : 0;
	}

	/** Returns one of the encoded tags, or {@code null} if it is missing or invalid. */
	public static @Nullable String decodeTag(byte[] metadata, String name) {
		try {
			return (metadata.length <= Tags.MAX_BYTES) ? Tags.decode(metadata).get(name) : null;
		}
		catch (WireException ex) {
			return null;
		}
	}

	/**
	 * Returns the value of the tag that announces channel support.
	 * @param runId the run id; negated if the member has closed all its channels
	 */
	public static String formatChannelsTag(long runId) {
		return Long.toString(runId, RUN_ID_RADIX);
	}

	private static long parseRunId(String tag) {
		try {
			return Math.max(-Long.MAX_VALUE, Long.parseLong(tag, RUN_ID_RADIX));
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

}
