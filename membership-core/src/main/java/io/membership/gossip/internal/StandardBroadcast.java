package io.membership.gossip.internal;

import io.membership.gossip.Broadcast;
import org.jspecify.annotations.Nullable;

/**
 * A broadcast that replaces a queued one with the same name.
 *
 * @param message the bytes
 * @param name the name, or {@code null} for a unique one
 * @param onFinished called when it has left the queue; {@code null} for no call
 */
public record StandardBroadcast(byte[] message, @Nullable String name,
		@Nullable Runnable onFinished) implements Broadcast {

	@Override
	public void finished() {
		if (this.onFinished != null) {
			this.onFinished.run();
		}
	}

}
