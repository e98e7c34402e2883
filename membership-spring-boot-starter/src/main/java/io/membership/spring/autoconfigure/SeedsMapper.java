package io.membership.spring.autoconfigure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.SeedProvider;
import io.membership.gossip.internal.JoinAddress;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.seeds.DnsSeeds;
import io.membership.seeds.FileSeeds;
import io.membership.spring.internal.lifecycle.JoinDiscovery;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.SeedsProperties;
import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

/** Maps the properties under {@code seeds} to seed providers. */
final class SeedsMapper {

	private SeedsMapper() {
	}

	/**
	 * Creates the seed providers of a member.
	 * @param from the properties
	 * @param beans the application's providers
	 * @param announcing the providers from {@code SeedProviderFactory} beans
	 * @return all of them combined, or {@code null} if there are none
	 */
	static @Nullable JoinDiscovery createJoinDiscovery(MembershipProperties from, List<SeedProvider> beans,
			List<AnnouncingSeedProvider> announcing) {
		SeedsProperties seeds = from.seeds();
		List<SeedProvider> providers = new ArrayList<>(seeds.beans() ? beans : List.of());
		List<String> servers = seeds.nameServers();
		for (String name : seeds.dns()) {
			providers.add(PropertyValues.createOrRejectProperty("seeds.dns", "Write it as host or host:port.", () -> {
				JoinAddress address = JoinAddress.parse(name, 0);
				return DnsSeeds.ofAddresses(address.host(), address.port(), servers);
			}));
		}
		for (String name : seeds.srv()) {
			providers.add(PropertyValues.createOrRejectProperty("seeds.srv", "Use a name with SRV records.",
					() -> DnsSeeds.ofServices(name, servers)));
		}
		Path file = seeds.file();
		if (file != null) {
			providers.add(new FileSeeds(file));
		}
		return (providers.isEmpty() && announcing.isEmpty()) ? null : new JoinDiscovery(providers, announcing);
	}

}
