package io.membership.gossip.internal.send;

import java.util.HashMap;
import java.util.Map;

import io.membership.internal.runtime.RecentMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the handlers of pending acks. The ack or the timeout removes a handler, whichever
 * comes first; a nack leaves it in place. An ack or nack with an unknown sequence number
 * is ignored. Confined to the event loop.
 */
public final class AckHandlers {

	/** Receives the payload of an ack. */
	@FunctionalInterface
	public interface AckHandler {

		void acked(byte @Nullable [] payload);

	}

	private record Entry(AckHandler ack, Runnable nack) {
	}

	private static final long SEQUENCE_MASK = 0xffff_ffffL;

	private final Map<Long, Entry> entries = new HashMap<>();

	/** The latest pings of a diagnosis, kept after their timeout for late acks. */
	private final Map<Long, Boolean> diagnostic = new RecentMap<>(256);

	private long sequence;

	public AckHandlers(long firstSequence) {
		this.sequence = firstSequence;
	}

	/**
	 * Returns the next sequence number: unsigned 32 bits; it wraps around and skips those
	 * in use.
	 */
	public long nextSequence() {
		do {
			this.sequence = (this.sequence + 1) & SEQUENCE_MASK;
		}
		while (this.entries.containsKey(this.sequence));
		return this.sequence;
	}

	public void register(long sequence, AckHandler ack) {
		register(sequence, ack, () -> {
		});
	}

	public void register(long sequence, AckHandler ack, Runnable nack) {
		this.entries.put(sequence, new Entry(ack, nack));
	}

	/**
	 * Removes the handler of a ping that has timed out or could not be sent.
	 * @return whether it was still pending
	 */
	public boolean remove(long sequence) {
		return this.entries.remove(sequence) != null;
	}

	public void acked(long sequence, byte @Nullable [] payload) {
		Entry entry = this.entries.remove(sequence);
		if (entry != null) {
			entry.ack().acked(payload);
		}
	}

	void markDiagnostic(long sequence) {
		this.diagnostic.put(sequence, true);
	}

	/** Returns whether an ack answers the ping of a diagnosis. */
	public boolean isDiagnostic(long sequence) {
		return this.diagnostic.containsKey(sequence);
	}

	public void nacked(long sequence) {
		Entry entry = this.entries.get(sequence);
		if (entry != null) {
			entry.nack().run();
		}
	}

	public int size() {
		return this.entries.size();
	}

}
