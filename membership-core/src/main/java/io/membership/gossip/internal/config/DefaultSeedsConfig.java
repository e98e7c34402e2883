package io.membership.gossip.internal.config;

import java.util.List;

import io.membership.ConfigException;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.JoinAddress;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/** The values of {@link SeedsConfig}. */
public record DefaultSeedsConfig(List<String> addresses, @Nullable SeedProvider provider,
		Retry retry) implements SeedsConfig, SettingRules.Group {

	public static final SeedsConfig DEFAULT = new DefaultSeedsConfig(List.of(), null, DefaultRetry.DEFAULT);

	public DefaultSeedsConfig {
		addresses = List.copyOf(addresses);
	}

	@Override
	public void check() {
		for (String address : this.addresses) {
			try {
				JoinAddress.parse(address, 1);
			}
			catch (IllegalArgumentException ex) {
				throw new ConfigException("join", ex.getMessage() + ".", "Correct or remove the address.");
			}
		}
		SettingRules.check(this.retry);
	}

}
