package io.membership.gossip.internal.config;

import java.time.Duration;
import java.util.Set;

import io.membership.ConfigException;
import io.membership.gossip.ProbeConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link ProbeConfig}. */
@Value.Immutable
public abstract class DefaultProbeConfig implements ProbeConfig, SettingRules.Group {

	public static ProbeConfig defaults() {
		return ImmutableProbeConfig.builder()
			.interval(Duration.ofSeconds(1))
			.timeout(Duration.ofMillis(500))
			.indirectChecks(3)
			.tcpFallback(true)
			.tcpFallbackDisabledFor(Set.of())
			.awarenessMaxMultiplier(8)
			.exitWatch(true)
			.build();
	}

	@Value.Check
	DefaultProbeConfig copyCollections() {
		return ImmutableProbeConfig.copyOf(this).withTcpFallbackDisabledFor(Set.copyOf(tcpFallbackDisabledFor()));
	}

	@Override
	public void check() {
		SettingRules.requirePositive("probe.interval", interval());
		if (interval().compareTo(Duration.ofDays(1)) > 0) {
			throw new ConfigException("probe.interval", interval() + " is out of range.", "Probe at least once a day.");
		}
		SettingRules.requirePositive("probe.timeout", timeout());
		if (timeout().compareTo(interval()) >= 0) {
			throw new ConfigException("probe.timeout",
					timeout() + " is not shorter than probe.interval " + interval() + ".",
					"Shorten the timeout or lengthen the interval, so that indirect probes have time to answer. "
							+ "A number without a unit is in milliseconds.");
		}
		SettingRules.requireBetween("probe.indirect-checks", indirectChecks(), 0, 100);
		SettingRules.requireBetween("probe.awareness-max-multiplier", awarenessMaxMultiplier(), 1, 1000);
	}

}
