package io.membership.gossip.internal.config;

import java.net.Inet4Address;
import java.net.InetAddress;

import io.membership.ConfigException;
import io.membership.gossip.NetworkConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link NetworkConfig}. */
@Value.Immutable
public abstract class DefaultNetworkConfig implements NetworkConfig, SettingRules.Group {

	public static final int DEFAULT_PORT = 7946;

	public static NetworkConfig defaults() {
		return ImmutableNetworkConfig.builder().bindPort(DEFAULT_PORT).advertisePort(0).build();
	}

	@Override
	public void check() {
		SettingRules.requireBetween("bind-port", bindPort(), 0, 65535);
		SettingRules.requireBetween("advertise-port", advertisePort(), 0, 65535);
		InetAddress advertised = advertiseAddress();
		InetAddress bound = bindAddress();
		if (bound != null && advertised != null && !canReceiveAt(bound, advertised)) {
			throw new ConfigException("advertise-address",
					advertised.getHostAddress() + " is " + addressFamilyName(advertised) + ", but bind-address "
							+ bound.getHostAddress() + " takes only " + addressFamilyName(bound) + ".",
					"Use addresses of one family, or remove bind-address to take both.");
		}
	}

	/** Whether a socket bound to one address can receive packets sent to another. */
	private static boolean canReceiveAt(InetAddress bound, InetAddress advertised) {
		boolean sameFamily = (bound instanceof Inet4Address) == (advertised instanceof Inet4Address);
		return sameFamily || (bound.isAnyLocalAddress() && !(bound instanceof Inet4Address));
	}

	private static String addressFamilyName(InetAddress address) {
		return (address instanceof Inet4Address) ? "IPv4" : "IPv6";
	}

}
