package io.membership.internal.runtime.stream;

import java.net.InetAddress;

import org.jspecify.annotations.Nullable;

/**
 * The place of an inbound connection within a limit, which its socket and its request
 * share. Confined to the event loop.
 */
public final class Permit {

	private final InetAddress address;

	private final StreamLimits persistentLimits;

	private @Nullable StreamLimits limits;

	private int references = 1;

	Permit(InetAddress address, StreamLimits limits, StreamLimits persistentLimits) {
		this.address = address;
		this.limits = limits;
		this.persistentLimits = persistentLimits;
	}

	/**
	 * Moves a long-lived connection from the limit for streams to the limit for
	 * persistent connections.
	 * @return whether that limit allows it
	 */
	public boolean tryMakePersistent() {
		if (this.limits == null) {
			// The connection has been closed, and no longer counts against a limit.
			return true;
		}
		if (!this.persistentLimits.tryAcquire(this.address)) {
			return false;
		}
		leaveLimit();
		this.limits = this.persistentLimits;
		return true;
	}

	/** Keeps counting the connection until one more {@link #release}. */
	void retain() {
		this.references++;
	}

	/** Called once when the socket is closed, and once for each {@link #retain}. */
	public void release() {
		if (--this.references == 0) {
			leaveLimit();
		}
	}

	/** Stops counting the connection. */
	void leaveLimit() {
		if (this.limits != null) {
			this.limits.release(this.address);
			this.limits = null;
		}
	}

}
