package io.membership.catalog;

import java.time.Duration;
import java.util.List;

import io.membership.internal.spi.SettingRules;

/**
 * Settings of a {@code ServiceDiscovery}. Immutable; start from {@link #DEFAULT}.
 *
 * @param sync the timing of synchronization from the local services to the catalogs
 * @param preservation rules for keeping the last known list of instances
 * @param limits limits for the services of each member
 * @param exchangeInterval the anti-entropy interval; scales with the cluster size
 * @param backends additional catalogs to synchronize besides the gossiped one
 * @since 0.1.0
 */
public record CatalogConfig(Sync sync, Preservation preservation, Limits limits, Duration exchangeInterval,
		List<CatalogBackend> backends) {

	/** The defaults; sync intervals are Consul's. */
	public static final CatalogConfig DEFAULT = new CatalogConfig(Sync.DEFAULT, Preservation.DEFAULT, Limits.DEFAULT,
			Duration.ofSeconds(30), List.of());

	/** Copies the backends. */
	public CatalogConfig {
		SettingRules.requireNotNegative("services.exchange-interval", exchangeInterval);
		backends = List.copyOf(backends);
	}

	/**
	 * Returns a copy with different sync timing.
	 * @param value the times
	 * @return a copy
	 */
	public CatalogConfig withSync(Sync value) {
		return new CatalogConfig(value, this.preservation, this.limits, this.exchangeInterval, this.backends);
	}

	/**
	 * Returns a copy with different self-preservation settings.
	 * @param value the settings
	 * @return a copy
	 */
	public CatalogConfig withPreservation(Preservation value) {
		return new CatalogConfig(this.sync, value, this.limits, this.exchangeInterval, this.backends);
	}

	/**
	 * Returns a copy with other limits.
	 * @param value the limits
	 * @return a copy
	 */
	public CatalogConfig withLimits(Limits value) {
		return new CatalogConfig(this.sync, this.preservation, value, this.exchangeInterval, this.backends);
	}

	/**
	 * Returns a copy with a different anti-entropy interval.
	 * @param value the time
	 * @return a copy
	 */
	public CatalogConfig withExchangeInterval(Duration value) {
		return new CatalogConfig(this.sync, this.preservation, this.limits, value, this.backends);
	}

	/**
	 * Returns a copy with other additional catalogs.
	 * @param value the backends
	 * @return a copy
	 */
	public CatalogConfig withBackends(List<CatalogBackend> value) {
		return new CatalogConfig(this.sync, this.preservation, this.limits, this.exchangeInterval, value);
	}

	/**
	 * Timing of synchronization from the local services to the catalogs; see
	 * {@code StateSyncer}.
	 *
	 * @param interval time between full syncs, plus a random stagger
	 * @param retryInterval time before a failed full sync is retried, plus a random
	 * stagger
	 * @param timeout timeout of a call to a backend
	 */
	public record Sync(Duration interval, Duration retryInterval, Duration timeout) {

		/**
		 * An interval of one minute and a retry interval of 15 seconds, as in Consul, and
		 * a timeout of 10 seconds.
		 */
		public static final Sync DEFAULT = new Sync(Duration.ofMinutes(1), Duration.ofSeconds(15),
				Duration.ofSeconds(10));

		/** Validates the settings. */
		public Sync {
			SettingRules.requirePositive("services.sync.interval", interval);
			SettingRules.requirePositive("services.sync.retry-interval", retryInterval);
			SettingRules.requirePositive("services.sync.timeout", timeout);
		}

	}

	/**
	 * Self-preservation keeps the last known instances of a service, marked as stale, for
	 * callers that find no other instance. It applies when the instances whose members
	 * fail within one window exceed a share of all instances and reach a minimum number,
	 * when no other member is reachable, or when the local member was paused.
	 * Deregistrations, graceful leaves and confirmed failures always take effect.
	 *
	 * @param enabled whether self-preservation is enabled
	 * @param share share of failed instances above which the list is kept; 0 to 1
	 * @param minimum minimum number of failed instances
	 * @param window time window in which failures are counted
	 * @param limit time after which the failures take effect anyway, unless the local
	 * member is isolated
	 */
	public record Preservation(boolean enabled, double share, int minimum, Duration window, Duration limit) {

		/**
		 * More than a third, and at least two, within 30 seconds, for up to 5 minutes.
		 */
		public static final Preservation DEFAULT = new Preservation(true, 1.0 / 3, 2, Duration.ofSeconds(30),
				Duration.ofMinutes(5));

		/** Disables self-preservation. */
		public static final Preservation OFF = new Preservation(false, 1, Integer.MAX_VALUE, Duration.ofSeconds(30),
				Duration.ofMinutes(5));

		/** Validates the settings. */
		public Preservation {
			if (!(share >= 0 && share <= 1)) {
				throw new IllegalArgumentException("Self-preservation 'share' must be 0 to 1, but is " + share);
			}
			SettingRules.requireBetween("services.preservation.minimum", minimum, 1, Integer.MAX_VALUE);
			SettingRules.requireNotNegative("services.preservation.window", window);
			SettingRules.requireNotNegative("services.preservation.limit", limit);
		}

	}

	/**
	 * Limits for registrations of this member and for updates from others. Use the same
	 * limits on all members: a service that a member rejects is missing from its catalog.
	 * The whole catalog is also limited, to the size of
	 * {@link io.membership.gossip.LimitsConfig#memory()}.
	 *
	 * @param services number of services of one member
	 * @param entryBytes encoded size of one service in bytes
	 * @param memberBytes encoded size of all services of one member in bytes
	 */
	public record Limits(int services, int entryBytes, int memberBytes) {

		/** 256 services of up to 8 KiB, 256 KiB in total. */
		public static final Limits DEFAULT = new Limits(256, 8 * 1024, 256 * 1024);

		/** Validates the settings. */
		public Limits {
			if (services < 1 || entryBytes < 1 || memberBytes < entryBytes) {
				throw new IllegalArgumentException(
						"Limits must be positive, and memberBytes must be at least entryBytes, but are " + services
								+ ", " + entryBytes + " and " + memberBytes);
			}
		}

	}

}
