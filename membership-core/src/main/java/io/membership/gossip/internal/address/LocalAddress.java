package io.membership.gossip.internal.address;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.Exposure;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * The address of the local member.
 *
 * @param advertised the address advertised to other members
 * @param bound the address that UDP and TCP are bound to
 * @param choiceReason why that address was chosen
 * @param network provides the other addresses of this machine
 * @param offline whether the member listens beyond loopback, but advertises it, because
 * this machine had no network. That lasts for the run, even if it gets one
 */
public record LocalAddress(InetSocketAddress advertised, InetSocketAddress bound, String choiceReason,
		HostNetwork network, boolean offline) {

	/**
	 * Chooses the address to advertise: the configured one, else the bound one, else, if
	 * that is a wildcard, an address of this machine (see {@link AddressPicker}). If the
	 * seeds are on other hosts and this one has no network yet, blocks for up to the
	 * grace period.
	 * @param bound the address that the transport is bound to
	 * @param network the network of this machine
	 * @param seeds finds the addresses of seeds; called only if the choice depends on it
	 */
	public static LocalAddress choose(MemberlistConfig config, InetSocketAddress bound, HostNetwork network,
			Supplier<? extends Collection<InetSocketAddress>> seeds) throws UnknownHostException {
		InetAddress address = config.network().advertiseAddress();
		String reason = "advertise-address";
		AddressPicker picker = new AddressPicker(network);
		if (address == null) {
			address = bound.getAddress();
			reason = "bind-address";
			if (address.isAnyLocalAddress()) {
				Collection<InetSocketAddress> resolved = seeds.get();
				if (expectsOtherHosts(config)) {
					picker.awaitNetwork(address, resolved, config.seeds().grace());
				}
				AddressPicker.Choice choice = picker.pick(address, resolved);
				address = choice.address();
				reason = choice.reason();
			}
		}
		if (Exposure.isConfined(config)) {
			reason = "loopback only, because it has no encryption key or TLS";
		}
		int port = (config.network().advertisePort() != 0) ? config.network().advertisePort() : bound.getPort();
		// Drop the host name that the address may have been resolved from.
		InetAddress unnamed = InetAddress.getByAddress(address.getAddress());
		boolean offline = address.isLoopbackAddress() && !bound.getAddress().isLoopbackAddress()
				&& (config.network().advertiseAddress() == null || !picker.hasNetwork(bound.getAddress(), List.of()));
		return new LocalAddress(new InetSocketAddress(unnamed, port), bound, reason, network, offline);
	}

	private static boolean expectsOtherHosts(MemberlistConfig config) {
		return config.seeds().provider() != null
				|| config.seeds().addresses().stream().anyMatch((seed) -> Exposure.loopbackAddressOf(seed) == null);
	}

	/** Returns the raw advertised IP address. */
	public byte[] ip() {
		return this.advertised.getAddress().getAddress();
	}

	/** Returns the advertised port. */
	public int port() {
		return this.advertised.getPort();
	}

	public int boundPort() {
		return this.bound.getPort();
	}

	/**
	 * Returns the address that an alive message names; {@code null} if it is not usable.
	 * Protocol 1 has no ports: all members use the same one.
	 */
	public @Nullable InetSocketAddress memberAddressOf(Message.Alive alive, MemberlistConfig config) {
		int port = (alive.port() == 0 || config.versions().gossip() < 2) ? boundPort() : alive.port();
		return AddressRules.ofWire(alive.addr(), port);
	}

	/** Returns whether the socket of this member can send to an address at all. */
	public boolean canSendTo(InetSocketAddress target) {
		return !(this.bound.getAddress() instanceof Inet4Address) || target.getAddress() instanceof Inet4Address;
	}

	/**
	 * Returns whether traffic to an address reaches this member itself. May take some
	 * milliseconds.
	 * @param target a resolved address
	 */
	public boolean isOwnAddress(InetSocketAddress target) {
		if (target.equals(this.advertised) || target.equals(this.bound)) {
			return true;
		}
		return this.bound.getAddress().isAnyLocalAddress() && target.getPort() == this.bound.getPort()
				&& !target.isUnresolved() && this.network.isLocalAddress(target.getAddress());
	}

}
