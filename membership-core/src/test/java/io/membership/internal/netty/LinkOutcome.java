package io.membership.internal.netty;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.internal.runtime.Transport.LinkTransfer;
import org.jspecify.annotations.Nullable;

/** A packet for a link, and what became of it. */
public final class LinkOutcome implements LinkTransfer {

	/** The packet that opens a link. */
	public static final byte[] GREETING = { 42 };

	/** "acknowledged", or the type of the failure. */
	public final List<String> results = new CopyOnWriteArrayList<>();

	private final byte @Nullable [] packet;

	public volatile boolean pulled;

	public LinkOutcome(byte @Nullable [] packet) {
		this.packet = packet;
	}

	@Override
	public byte[] greeting(byte[] challenge) {
		return GREETING;
	}

	@Override
	public byte @Nullable [] packet() {
		this.pulled = true;
		return this.packet;
	}

	@Override
	public void acknowledged() {
		this.results.add("acknowledged");
	}

	@Override
	public void failed(Throwable cause) {
		this.results.add(cause.getClass().getSimpleName());
	}

}
