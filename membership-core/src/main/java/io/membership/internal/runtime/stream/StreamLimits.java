package io.membership.internal.runtime.stream;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts inbound streams, in total and by remote address. Used on the event loop only.
 */
final class StreamLimits {

	private final int max;

	private final int maxPerAddress;

	private final Map<InetAddress, Integer> countByAddress = new HashMap<>();

	private int total;

	StreamLimits(int max, int maxPerAddress) {
		this.max = max;
		this.maxPerAddress = maxPerAddress;
	}

	/** Admits one more stream, unless a limit is reached. */
	boolean tryAcquire(InetAddress from) {
		if (this.total >= this.max || this.countByAddress.getOrDefault(from, 0) >= this.maxPerAddress) {
			return false;
		}
		this.total++;
		this.countByAddress.merge(from, 1, Integer::sum);
		return true;
	}

	boolean isEmpty() {
		return this.total == 0 && this.countByAddress.isEmpty();
	}

	void release(InetAddress from) {
		this.total--;
		this.countByAddress.computeIfPresent(from, (address, count) -> (count == 1) ? null : count - 1);
	}

}
