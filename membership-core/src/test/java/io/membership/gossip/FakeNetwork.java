package io.membership.gossip;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.Transport;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/** A host with interfaces and routes at will. */
public final class FakeNetwork implements HostNetwork {

	private final List<Link> links = new ArrayList<>();

	private final Map<InetAddress, InetAddress> routes = new LinkedHashMap<>();

	public @Nullable String podIp;

	public boolean prefersIpv6;

	/** The number of upcoming lookups that fail, as they do without file descriptors. */
	public int failingLookups;

	public FakeNetwork link(String name, int index, String... addresses) {
		this.links.add(new Link(name, index, Arrays.stream(addresses).map(FakeNetwork::ip).toList()));
		return this;
	}

	public FakeNetwork route(String to, String source) {
		this.routes.put(ip(to), ip(source));
		return this;
	}

	public FakeNetwork defaultRoute(String source) {
		return route("192.0.2.1", source);
	}

	/** Makes this the network of each member that starts in a simulation from now on. */
	public void installIn(Simulation simulation) {
		InternalSimulation.of(simulation).decorateTransports((factory) -> (options) -> {
			Transport transport = factory.bind(options);
			return (Transport) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Transport.class },
					(proxy, method, arguments) -> method.getName().equals("hostNetwork") ? this
							: method.invoke(transport, arguments));
		});
	}

	@Override
	public List<Link> interfaces() {
		return (this.failingLookups-- > 0) ? List.of() : this.links;
	}

	@Override
	public @Nullable InetAddress sourceAddressFor(InetSocketAddress destination) {
		return this.routes.get(destination.getAddress());
	}

	@Override
	public @Nullable String podIp() {
		return this.podIp;
	}

	@Override
	public boolean prefersIpv6() {
		return this.prefersIpv6;
	}

	public static InetAddress ip(String text) {
		InetAddress address = Addresses.literal(text);
		if (address == null) {
			throw new IllegalArgumentException(text);
		}
		return address;
	}

}
