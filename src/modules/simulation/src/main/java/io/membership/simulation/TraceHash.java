package io.membership.simulation;

import java.util.zip.CRC32;

/** Running hash over everything that happened, to compare two runs of one seed. */
final class TraceHash {

	static final byte[] NO_BYTES = new byte[0];

	private final CRC32 crc = new CRC32();

	private long hash;

	private long hashWithoutPayloads;

	private long eventCount;

	void add(long time, int node, int kind, byte[] payload) {
		long what = (long) node << 8 | kind;
		long content = payload.length;
		this.hashWithoutPayloads = mix(mix(mix(this.hashWithoutPayloads ^ time) + what) ^ content);
		if (payload.length > 0) {
			this.crc.reset();
			this.crc.update(payload);
			content = content << 32 | this.crc.getValue();
		}
		this.hash = mix(mix(mix(this.hash ^ time) + what) ^ content);
		this.eventCount++;
	}

	long value() {
		return this.hash;
	}

	long valueWithoutPayloads() {
		return this.hashWithoutPayloads;
	}

	long eventCount() {
		return this.eventCount;
	}

	/** A bijection that spreads every input bit over the whole word (SplitMix64). */
	static long mix(long value) {
		long mixed = value + 0x9E3779B97F4A7C15L;
		mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
		return mixed ^ (mixed >>> 31);
	}

}
