package io.membership.internal.runtime.stream;

import java.net.InetSocketAddress;

import io.membership.internal.runtime.DropReason;
import org.jspecify.annotations.Nullable;

/** Decides what dropped traffic and unexpected exceptions mean for a member. */
public interface StreamErrors {

	/** Reports a drop to the handler of the transport. Never throws. */
	void reportDrop(DropReason reason, @Nullable InetSocketAddress from);

	/** Reports an exception from decoding, which has changed no state. */
	void onDecodingException(Throwable thrown);

	/** Runs a callback, and fails the member if it throws. */
	void runCatching(Runnable task);

}
