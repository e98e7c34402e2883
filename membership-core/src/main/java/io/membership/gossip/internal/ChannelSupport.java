package io.membership.gossip.internal;

import io.membership.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * How members learn which others support channels. With Serf's protocol, a member
 * announces its run ID in a tag, and negates it when it closes its last channel. With
 * memberlist's, every member counts as one that supports channels.
 */

public interface ChannelSupport {

	/** The tag by which a member with Serf's protocol announces its support. */
	String TAG = "_ms";

	/** The tag with a hash of the scope of a member's maps. */
	String SCOPE_TAG = "_mscope";

	/** For memberlist's protocol, which needs no tag. */
	ChannelSupport EVERY_MEMBER = new ChannelSupport() {
	};

	/**
	 * Checks that this member can announce its support. May be called on any thread.
	 * @throws IllegalStateException if it speaks a protocol without tags
	 * @throws ConfigException if there is no room for the tag
	 */
	default void checkTagFits() {
	}

	/**
	 * Sets whether the tag should announce support for channels. Once the tag exists,
	 * {@code false} negates it instead of removing it, and the application's tags must
	 * leave room for it. May be called on any thread.
	 */
	default void setTagRequired(boolean wanted) {
	}

	/** Returns the run ID in the tag of a node with this untrusted metadata, or 0. */
	default long taggedRunId(byte[] metadata) {
		return 0;
	}

	/** Announces the support or its end, unless already done. Event loop only. */
	default void announceTagChange() {
	}

	/** Announces the {@link #SCOPE_TAG} if there is room, or withdraws it. Any thread. */
	default void announceScope(@Nullable String scope) {
	}

	/** Returns the value of the {@link #SCOPE_TAG} in a member's metadata, if any. */
	default @Nullable String taggedScope(byte[] metadata) {
		return null;
	}

}
