package io.membership.jobs.internal.scope;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/** Compares the scopes that members announce. */
public final class JobScopes {

	/** Holds a hash of the scope, which takes little of the limited room for tags. */
	public static final String TAG = "_jobs";

	private JobScopes() {
	}

	/**
	 * Returns whether a peer is known to share no job with this member. One that has room
	 * to announce the scope of its maps would announce that of its jobs too.
	 */
	public static boolean differ(ClusterMember self, ClusterMember peer, @Nullable String peersMapScope) {
		String own = self.tags().get(TAG);
		String other = peer.tags().get(TAG);
		return own != null && !own.equals(other) && (other != null || peersMapScope != null);
	}

}
