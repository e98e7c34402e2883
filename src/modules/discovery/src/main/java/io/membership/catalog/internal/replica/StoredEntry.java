package io.membership.catalog.internal.replica;

import io.membership.catalog.ServiceEntry;

/**
 * One version of a service, as published by its owner.
 *
 * @param sequenceNumber number that the owner gave to this version
 * @param encoded its bytes, relayed unchanged
 * @param entry the decoded entry
 */
public record StoredEntry(long sequenceNumber, byte[] encoded, ServiceEntry entry) {

	/** Estimated object overhead of an entry and its instance in the view. */
	private static final int OVERHEAD_BYTES = 800;

	/** Estimated overhead of each tag, metadata key and metadata value. */
	private static final int OVERHEAD_BYTES_PER_STRING = 48;

	public int estimatedMemoryBytes() {
		int strings = this.entry.service().tags().size() + 2 * this.entry.service().metadata().size();
		return OVERHEAD_BYTES + OVERHEAD_BYTES_PER_STRING * strings + 2 * this.encoded.length;
	}

}
