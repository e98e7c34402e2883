package io.membership.gossip.internal.config;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;

import io.membership.ConfigException;
import io.membership.gossip.NetworkConfig;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/** The values of {@link NetworkConfig}. */
public record DefaultNetworkConfig(InetAddress bindAddress, int bindPort, @Nullable InetAddress advertiseAddress,
		int advertisePort) implements NetworkConfig, SettingRules.Group {

	public static final int DEFAULT_PORT = 7946;

	public static final NetworkConfig DEFAULT = new DefaultNetworkConfig(wildcard(), DEFAULT_PORT, null, 0);

	@Override
	public void check() {
		SettingRules.between("bind-port", this.bindPort, 0, 65535);
		SettingRules.between("advertise-port", this.advertisePort, 0, 65535);
		InetAddress advertised = this.advertiseAddress;
		if (advertised != null && !takes(this.bindAddress, advertised)) {
			throw new ConfigException("advertise-address",
					advertised.getHostAddress() + " is " + family(advertised) + ", but bind-address "
							+ this.bindAddress.getHostAddress() + " takes only " + family(this.bindAddress) + ".",
					"Use addresses of one family, or remove bind-address to take both.");
		}
	}

	/** Whether a socket bound to one address can receive packets sent to another. */
	private static boolean takes(InetAddress bound, InetAddress advertised) {
		boolean sameFamily = (bound instanceof Inet4Address) == (advertised instanceof Inet4Address);
		return sameFamily || (bound.isAnyLocalAddress() && !(bound instanceof Inet4Address));
	}

	private static InetAddress wildcard() {
		try {
			return InetAddress.getByAddress(new byte[16]);
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("16 bytes are always an address", ex);
		}
	}

	private static String family(InetAddress address) {
		return (address instanceof Inet4Address) ? "IPv4" : "IPv6";
	}

}
