package io.membership.channel.internal.map;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;

/**
 * The number that begins each message of a map: twice the position, plus one if loaded.
 *
 * @param position 0 in a change. In a difference, the index after its last bucket. In a
 * digest, the cursor, which is the whole header of the previous difference
 * @param loaded whether the sender knows that the map has been loaded
 */
record MapHeader(int position, boolean loaded) {

	static final int MAX_CURSOR = new MapHeader(Buckets.COUNT, true).toNumber();

	/** Reads a header whose position is at most the given one. */
	static MapHeader read(ByteReader in, int maxPosition) throws WireException {
		return of(in.boundedVarint(new MapHeader(maxPosition, true).toNumber()));
	}

	private static MapHeader of(int number) {
		return new MapHeader(number >> 1, (number & 1) == 1);
	}

	int toNumber() {
		return 2 * this.position + (this.loaded ? 1 : 0);
	}

	/**
	 * Returns the bucket at which the answer to a digest begins. If a loader has finished
	 * since the previous page, that page was incomplete.
	 */
	int firstBucket(boolean loadedNow) {
		MapHeader previousPage = of(this.position);
		return (previousPage.loaded == loadedNow || this.position == MAX_CURSOR) ? previousPage.position : 0;
	}

	ByteWriter writeTo(ByteWriter out) {
		return out.varint(toNumber());
	}

}
