package io.membership.remedies;

import java.util.Arrays;

/**
 * A versioned value in the {@link RemediationStore}.
 *
 * @param version approximately the time of the write in epoch milliseconds; the higher
 * version wins
 * @param value the value
 * @param encoded the encoded value
 * @param at when the local member stored it, by its monotonic clock
 */
record StoreEntry(long version, StoreValue value, byte[] encoded, long at) {

	RemediationState state() {
		return (RemediationState) this.value;
	}

	boolean isSupersededBy(long otherVersion, byte[] other) {
		return (otherVersion != this.version) ? otherVersion > this.version
				: Arrays.compareUnsigned(other, this.encoded) > 0;
	}

}
