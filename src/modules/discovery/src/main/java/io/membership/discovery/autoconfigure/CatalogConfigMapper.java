package io.membership.discovery.autoconfigure;

import java.net.URI;
import java.util.List;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.catalog.CatalogBackend;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.internal.consul.ConsulCatalogBackend;
import io.membership.catalog.internal.consul.ConsulConfig;
import io.membership.discovery.internal.properties.MembershipServicesProperties;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.SettingRules;

import org.springframework.util.StringUtils;

/** Maps the {@code membership.services.*} properties to a {@link CatalogConfig}. */
final class CatalogConfigMapper {

	private static final double PERCENT = 100;

	private CatalogConfigMapper() {
	}

	/**
	 * Maps the properties.
	 * @param properties the properties
	 * @param member name of this member
	 */
	static CatalogConfig map(MembershipServicesProperties properties, Supplier<String> member) {
		MembershipServicesProperties.Sync sync = properties.sync();
		MembershipServicesProperties.Preservation preservation = properties.preservation();
		return CatalogConfig.DEFAULT
			.withSync(new CatalogConfig.Sync(sync.interval(), sync.retryInterval(), sync.timeout()))
			.withPreservation(new CatalogConfig.Preservation(preservation.enabled(),
					percentToFraction("services.preservation.share", preservation.share()), preservation.minimum(),
					preservation.window(), preservation.limit()))
			.withExchangeInterval(properties.exchangeInterval())
			.withBackends(createConsulBackends(properties.consul(), member));
	}

	/**
	 * Refuses to register in Consul the loopback address that a member has only because
	 * it lacks a key. Consul's clients on other hosts would call their own machine.
	 */
	static void requireAddressForConsul(MembershipServicesProperties properties, InternalMemberlist member) {
		boolean loopbackByDefault = member.isConfined() && member.config().network().bindAddress() == null
				&& member.config().network().advertiseAddress() == null;
		if (loopbackByDefault && StringUtils.hasText(properties.consul().url())
				&& !StringUtils.hasText(properties.registration().address())) {
			throw new ConfigException("encryption.keys",
					"there is neither a key nor TLS, so this member would register its loopback address in Consul.",
					InternalMemberlist.CONFINEMENT_ADVICE
							+ " If all callers are on this machine, set membership.bind-address=127.0.0.1.");
		}
	}

	private static double percentToFraction(String property, int percent) {
		SettingRules.requireBetween(property, percent, 0, 100);
		return percent / PERCENT;
	}

	private static List<CatalogBackend> createConsulBackends(MembershipServicesProperties.Consul properties,
			Supplier<String> member) {
		if (!StringUtils.hasText(properties.url())) {
			return List.of();
		}
		return List.of(new ConsulCatalogBackend(member, new ConsulConfig(parseConsulUrl(properties.url()),
				properties.token(), properties.timeout(), properties.timeToLive(), properties.deregisterAfter())));
	}

	private static URI parseConsulUrl(String text) {
		try {
			return ConsulConfig.of(URI.create(text)).url();
		}
		catch (IllegalArgumentException ex) {
			// Neither the text nor the cause is reported, because they may contain a
			// token.
			throw new ConfigException("services.consul.url",
					"The value is not an http or https URL, or it has credentials, a query or a fragment.",
					"Use the address of a Consul agent, such as http://127.0.0.1:8500, "
							+ "and put the token in membership.services.consul.token.");
		}
	}

}
