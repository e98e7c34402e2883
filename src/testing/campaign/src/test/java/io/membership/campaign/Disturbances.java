package io.membership.campaign;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which members have suffered from a fault until when, so that checkers can tell a
 * wrong verdict from a justified one. Times are virtual nanoseconds.
 */
final class Disturbances {

	/** Time in which a member catches up after a fault. */
	private static final long RECOVERY = 12_000_000_000L;

	private static final long NEVER = Long.MIN_VALUE / 2;

	private final Map<String, Long> until = new HashMap<>();

	/** When the latest faults of a member began, one after the other. */
	private final Map<String, Long> began = new HashMap<>();

	private final Map<String, Long> blindUntil = new HashMap<>();

	private long allUntil = NEVER;

	private long unreachableUntil = NEVER;

	/** Like {@link #allUntil}, but without partitions. */
	private long degradedUntil = NEVER;

	/** The sides of each partition, and its end. */
	private final Map<List<List<InetSocketAddress>>, Long> partitions = new HashMap<>();

	/** When each name was last involved in a false failure. */
	private final Map<String, Long> expelled = new HashMap<>();

	void disturb(Node node, long now, long end) {
		blind(node, now, end);
		this.until.merge(node.name, end, Math::max);
	}

	/** The listeners of a member learn nothing for a while. */
	void blind(Node node, long now, long end) {
		if (this.blindUntil.getOrDefault(node.name, NEVER) < now - RECOVERY) {
			this.began.put(node.name, now);
		}
		this.blindUntil.merge(node.name, end, Math::max);
	}

	/**
	 * Returns since when a member may not know what has become of others: since its
	 * faults began, if it suffers from one or has just recovered.
	 */
	long blindSince(String name, long now) {
		return (this.blindUntil.getOrDefault(name, NEVER) >= now - RECOVERY) ? this.began.getOrDefault(name, now) : now;
	}

	void expelled(String name, long now) {
		this.expelled.put(name, now);
	}

	void disturbAll(long end) {
		this.unreachableUntil = Math.max(this.unreachableUntil, end);
		degradeAll(end);
	}

	void partition(List<List<InetSocketAddress>> sides, long end) {
		this.partitions.merge(sides, end, Math::max);
		this.unreachableUntil = Math.max(this.unreachableUntil, end);
		this.allUntil = Math.max(this.allUntil, end);
	}

	/**
	 * Whether two members have been healthy and on the same side of all partitions since
	 * a time.
	 */
	boolean connectedSince(Node one, Node other, long time) {
		return this.degradedUntil < time && this.blindUntil.getOrDefault(one.name, NEVER) < time
				&& this.blindUntil.getOrDefault(other.name, NEVER) < time
				&& this.partitions.entrySet()
					.stream()
					.allMatch((partition) -> partition.getValue() < time || partition.getKey()
						.stream()
						.anyMatch((side) -> side.contains(one.address()) && side.contains(other.address())));
	}

	void degradeAll(long end) {
		this.degradedUntil = Math.max(this.degradedUntil, end);
		this.allUntil = Math.max(this.allUntil, end);
	}

	/** All faults end. */
	void end(long now) {
		this.partitions.replaceAll((sides, end) -> Math.min(end, now));
		this.degradedUntil = Math.min(this.degradedUntil, now);
		this.until.replaceAll((name, end) -> Math.min(end, now));
		this.blindUntil.replaceAll((name, end) -> Math.min(end, now));
		this.allUntil = Math.min(this.allUntil, now);
		this.unreachableUntil = Math.min(this.unreachableUntil, now);
	}

	/** Whether all members have suffered from something since a time. */
	boolean everyoneSince(long time) {
		return this.allUntil >= time;
	}

	/**
	 * Whether a member may have been unreachable or unresponsive since a time. Packet
	 * loss and latency do not count, unless they made a member fail.
	 */
	boolean cutOff(MemberRun run, long time) {
		long from = time - RECOVERY;
		return this.unreachableUntil >= from || this.blindUntil.getOrDefault(run.node.name, NEVER) >= from
				|| this.expelled.getOrDefault(run.node.name, NEVER) >= from;
	}

	/** Whether a member has suffered from something since a time. */
	boolean since(String name, long time) {
		return this.allUntil >= time || this.until.getOrDefault(name, NEVER) >= time;
	}

	/** Whether any fault may have affected the packets of a member since a time. */
	boolean troubled(MemberRun run, long time) {
		return cutOff(run, time) || this.allUntil >= time - RECOVERY;
	}

}
