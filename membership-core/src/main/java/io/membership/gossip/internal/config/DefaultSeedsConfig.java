package io.membership.gossip.internal.config;

import java.time.Duration;
import java.util.List;

import io.membership.ConfigException;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.JoinAddress;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link SeedsConfig}. */
@Value.Immutable
public abstract class DefaultSeedsConfig implements SeedsConfig, SettingRules.Group {

	public static SeedsConfig defaults() {
		return ImmutableSeedsConfig.builder()
			.addresses(List.of())
			.grace(Duration.ofSeconds(10))
			.retry(DefaultRetry.defaults())
			.build();
	}

	@Value.Check
	DefaultSeedsConfig copyCollections() {
		return ImmutableSeedsConfig.copyOf(this).withAddresses(List.copyOf(addresses()));
	}

	@Override
	public void check() {
		for (String address : addresses()) {
			try {
				JoinAddress.parse(address, 1);
			}
			catch (IllegalArgumentException ex) {
				throw new ConfigException("join", ex.getMessage() + ".", "Correct or remove the address.");
			}
		}
		SettingRules.requireNotNegative("SeedsConfig.grace", grace());
		SettingRules.check(retry());
	}

}
