package io.membership.gossip.internal.config;

import java.time.Duration;
import java.util.Set;

import io.membership.ConfigException;
import io.membership.gossip.ProbeConfig;
import io.membership.internal.SettingRules;

/** The values of {@link ProbeConfig}. */
public record DefaultProbeConfig(Duration interval, Duration timeout, int indirectChecks, boolean tcpFallback,
		Set<String> tcpFallbackDisabledFor, int awarenessMaxMultiplier,
		boolean exitWatch) implements ProbeConfig, SettingRules.Group {

	public static final ProbeConfig DEFAULT = new DefaultProbeConfig(Duration.ofSeconds(1), Duration.ofMillis(500), 3,
			true, Set.of(), 8, true);

	public DefaultProbeConfig {
		tcpFallbackDisabledFor = Set.copyOf(tcpFallbackDisabledFor);
	}

	@Override
	public void check() {
		SettingRules.positive("probe.interval", this.interval);
		if (this.interval.compareTo(Duration.ofDays(1)) > 0) {
			throw new ConfigException("probe.interval", this.interval + " is out of range.",
					"Probe at least once a day.");
		}
		SettingRules.positive("probe.timeout", this.timeout);
		if (this.timeout.compareTo(this.interval) >= 0) {
			throw new ConfigException("probe.timeout",
					this.timeout + " is not shorter than probe.interval " + this.interval + ".",
					"Shorten the timeout or lengthen the interval, so that indirect probes have time to answer. "
							+ "A number without a unit is in milliseconds.");
		}
		SettingRules.between("probe.indirect-checks", this.indirectChecks, 0, 100);
		SettingRules.between("probe.awareness-max-multiplier", this.awarenessMaxMultiplier, 1, 1000);
	}

}
