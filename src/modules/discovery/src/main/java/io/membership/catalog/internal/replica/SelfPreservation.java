package io.membership.catalog.internal.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.membership.catalog.CatalogConfig.Preservation;

/**
 * Decides for which services the last known instances are retained, as in Eureka. Losing
 * contact locally is more likely than most instances of a service failing within seconds,
 * and a list with some dead instances is more useful than an empty one. Instances of
 * failed members stay critical, but callers may try them if there are no others. Confined
 * to the event loop.
 */
public final class SelfPreservation {

	private record Held(long since, long until) {
	}

	private final Preservation config;

	private final Map<String, Held> held = new HashMap<>();

	public SelfPreservation(Preservation config) {
		this.config = config;
	}

	public boolean isHeld(String service) {
		return this.held.containsKey(service);
	}

	boolean isAnythingHeld() {
		return !this.held.isEmpty();
	}

	/**
	 * Returns whether an instance is preserved. One whose member failed long before the
	 * others is not.
	 */
	boolean keeps(String service, long failedAt) {
		Held period = this.held.get(service);
		return period != null
				&& period.since() - failedAt <= Math.max(this.config.limit().toNanos(), this.config.window().toNanos());
	}

	public Set<String> services() {
		return Set.copyOf(this.held.keySet());
	}

	/**
	 * Reevaluates a service.
	 * @param service the service name
	 * @param present number of instances on present members
	 * @param failedAt for each {@linkplain SilentInstances unreachable instance} the
	 * failure time of its member, by the monotonic clock
	 * @param alone whether no other member is present
	 * @param stalled whether the local member was paused recently
	 * @param now the monotonic clock
	 */
	public void evaluate(String service, int present, long[] failedAt, boolean alone, boolean stalled, long now) {
		if (!this.config.enabled() || failedAt.length == 0) {
			this.held.remove(service);
			return;
		}
		long window = this.config.window().toNanos();
		int recent = 0;
		for (long failed : failedAt) {
			recent += (now - failed <= window) ? 1 : 0;
		}
		boolean tooMany = recent >= this.config.minimum() && recent > this.config.share() * (present + recent);
		Held before = this.held.get(service);
		if (before == null) {
			if (recent > 0 && (tooMany || alone || stalled)) {
				this.held.put(service, new Held(now, now + (tooMany ? this.config.limit().toNanos() : window)));
			}
			return;
		}
		long until = before.until();
		if (tooMany) {
			until = later(until, before.since() + this.config.limit().toNanos());
		}
		if (alone) {
			// An isolated member preserves its services until it has contact again
			until = later(until, now + window);
		}
		if (now - until >= 0) {
			this.held.remove(service);
		}
		else {
			this.held.put(service, new Held(before.since(), until));
		}
	}

	private static long later(long one, long other) {
		return (one - other >= 0) ? one : other;
	}

}
