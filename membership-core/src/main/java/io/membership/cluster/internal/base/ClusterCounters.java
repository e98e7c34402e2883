package io.membership.cluster.internal.base;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.runtime.MailboxMetrics;

/** Records the measurements that applications read through {@link ClusterMetrics}. */
public final class ClusterCounters implements ClusterMetrics {

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	private final Map<Gauge, LongSupplier> gauges = new ConcurrentHashMap<>();

	private final ToIntFunction<MemberStatus> memberCountByStatus;

	private final MailboxMetrics listenerMetrics = new MailboxMetrics();

	public ClusterCounters(ToIntFunction<MemberStatus> memberCountByStatus) {
		this.memberCountByStatus = memberCountByStatus;
	}

	@Override
	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	@Override
	public long value(Gauge gauge) {
		return this.gauges.getOrDefault(gauge, () -> 0).getAsLong();
	}

	@Override
	public int members(MemberStatus state) {
		return this.memberCountByStatus.applyAsInt(state);
	}

	@Override
	public MailboxMetrics listeners() {
		return this.listenerMetrics;
	}

	public void increment(Counter counter) {
		add(counter, 1);
	}

	public void add(Counter counter, long count) {
		this.counters.addAndGet(counter.ordinal(), count);
	}

	/** Sets the source of a gauge, which any thread may call. */
	public void registerGauge(Gauge gauge, LongSupplier source) {
		this.gauges.put(gauge, source);
	}

}
