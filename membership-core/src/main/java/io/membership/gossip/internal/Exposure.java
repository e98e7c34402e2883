package io.membership.gossip.internal;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;

import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides which networks can reach a member. Without a key or TLS, every host that
 * reaches the port can act as a member, so such a member is confined to the loopback
 * interface unless the application opts out.
 */
public final class Exposure {

	/** The two ways to let a confined member onto the network. */
	public static final String ADVICE = "Give all members the same key in membership.encryption.keys "
			+ "(openssl rand -base64 32). Or, to let any host that reaches the port act as a member, set "
			+ "membership.encryption.required=false. In code, both are settings of EncryptionConfig.";

	private static final InetAddress WILDCARD = Objects.requireNonNull(Addresses.literal("::"));

	private Exposure() {
	}

	/** Returns whether the member must stay on the loopback interface. */
	public static boolean isConfined(MemberlistConfig config) {
		return !Boolean.FALSE.equals(config.encryption().required()) && config.encryption().keyring().isEmpty()
				&& config.transport().tls() == null;
	}

	/** Returns the address that the member binds to. */
	public static InetAddress bindAddress(MemberlistConfig config) {
		NetworkConfig network = config.network();
		if (network.bindAddress() != null) {
			return network.bindAddress();
		}
		if (!isConfined(config)) {
			return WILDCARD;
		}
		if (network.advertiseAddress() != null) {
			return network.advertiseAddress();
		}
		// A loopback socket reaches only addresses of its own family.
		List<String> families = config.seeds()
			.addresses()
			.stream()
			.map((seed) -> Objects.requireNonNullElse(loopbackAddressOf(seed), InetAddress.getLoopbackAddress()))
			.map((address) -> (address instanceof Inet4Address) ? "127.0.0.1" : "::1")
			.distinct()
			.toList();
		return (families.size() == 1) ? InetAddress.ofLiteral(families.getFirst()) : InetAddress.getLoopbackAddress();
	}

	/**
	 * Returns whether the cluster is on this machine alone. Otherwise, members on other
	 * hosts may have this one as their seed, whatever its own seeds are.
	 */
	public static boolean isOnOneMachine(MemberlistConfig config) {
		return bindAddress(config).isLoopbackAddress();
	}

	/**
	 * Rejects the settings of a confined member if they lead beyond the loopback
	 * interface. Ignoring them instead would make each instance a cluster of its own,
	 * which runs every job.
	 */
	public static void check(MemberlistConfig config) {
		String setting = isConfined(config) ? findSettingBeyondLoopback(config) : null;
		if (setting != null) {
			throw new ConfigException("encryption.keys",
					"there is neither a key nor TLS, but " + setting + " can connect this member to other hosts.",
					ADVICE);
		}
	}

	private static @Nullable String findSettingBeyondLoopback(MemberlistConfig config) {
		for (String seed : config.seeds().addresses()) {
			if (loopbackAddressOf(seed) == null) {
				return "the seed " + JoinAddress.describe(seed);
			}
		}
		if (config.seeds().provider() != null) {
			return "a seed provider";
		}
		InetAddress bound = config.network().bindAddress();
		if (bound != null && !bound.isLoopbackAddress()) {
			return "the bind-address " + bound.getHostAddress();
		}
		InetAddress advertised = config.network().advertiseAddress();
		return (advertised != null && !advertised.isLoopbackAddress())
				? "the advertise-address " + advertised.getHostAddress() : null;
	}

	/**
	 * Returns the loopback address that a seed names, or {@code null}. Other host names
	 * are not resolved, because their addresses can change.
	 */
	public static @Nullable InetAddress loopbackAddressOf(String seed) {
		String host = JoinAddress.parse(seed, 1).host();
		InetAddress address = "localhost".equalsIgnoreCase(host) ? InetAddress.getLoopbackAddress()
				: Addresses.literal(host);
		return (address != null && address.isLoopbackAddress()) ? address : null;
	}

}
