package io.membership.catalog.internal.replica;

import io.membership.catalog.ServiceEntry;

/**
 * One version of a service, as published by its owner.
 *
 * @param number number that the owner gave to this version
 * @param encoded its bytes, passed on unchanged
 * @param entry the decoded entry
 */
public record StoredEntry(long number, byte[] encoded, ServiceEntry entry) {

	/** The objects of an entry and of its instance in the view, without their text. */
	private static final int OBJECTS = 600;

	/** A word of an entry, beside its characters. */
	private static final int WORD = 80;

	/** Returns about how many bytes of memory the entry takes. */
	public int memory() {
		int words = this.entry.service().tags().size() + 2 * this.entry.service().metadata().size();
		return OBJECTS + WORD * words + 3 * this.encoded.length;
	}

}
