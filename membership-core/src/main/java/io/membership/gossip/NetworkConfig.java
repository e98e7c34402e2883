package io.membership.gossip;

import java.net.InetAddress;

import io.membership.gossip.internal.config.DefaultNetworkConfig;
import org.jspecify.annotations.Nullable;

/**
 * Addresses that the member binds to, and those that it advertises.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface NetworkConfig {

	/**
	 * Address to bind UDP and TCP to, or {@code null} for all IPv4 and IPv6 addresses. A
	 * member that {@linkplain EncryptionConfig#required() lacks a key} then binds to the
	 * loopback address instead.
	 */
	@Nullable InetAddress bindAddress();

	/** Port to bind UDP and TCP to; 0 picks a free one. */
	int bindPort();

	/**
	 * Address that other members use to reach this one, or {@code null} to use the bind
	 * address. If that is a wildcard, the member uses the environment variable
	 * {@code POD_IP}, else the interface that routes to a seed, else the one with the
	 * default route. Set it behind NAT.
	 */
	@Nullable InetAddress advertiseAddress();

	/** Port that other members use to reach this one; 0 for the bound port. */
	int advertisePort();

	/** Returns a copy with another {@link #bindAddress()}. */
	NetworkConfig withBindAddress(@Nullable InetAddress value);

	/** Returns a copy with another {@link #bindPort()}. */
	NetworkConfig withBindPort(int value);

	/** Returns a copy with another {@link #advertiseAddress()}. */
	NetworkConfig withAdvertiseAddress(@Nullable InetAddress value);

	/** Returns a copy with another {@link #advertisePort()}. */
	NetworkConfig withAdvertisePort(int value);

	/** Returns the port for seeds that have none: the bind port, or 7946 if that is 0. */
	default int seedPort() {
		return (bindPort() != 0) ? bindPort() : DefaultNetworkConfig.DEFAULT_PORT;
	}

}
