package io.membership.jobs.rollout;

import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Transport;
import io.membership.simulation.Simulation;

/**
 * Lets instances advertise addresses that are forwarded to them, while the seeds list the
 * addresses that they are bound to. If the forwarding fails, only the latter work.
 */
final class PortForwarding {

	private final Simulation simulation;

	private final Map<InetSocketAddress, InetSocketAddress> advertisedByBound = new HashMap<>();

	private final Map<InetSocketAddress, InetSocketAddress> boundByAdvertised = new HashMap<>();

	private Set<InetSocketAddress> unreachable = Set.of();

	PortForwarding(Simulation simulation) {
		this.simulation = simulation;
	}

	MemberlistConfig applyTo(MemberlistConfig config, InetSocketAddress bound) {
		InetSocketAddress advertised = this.advertisedByBound.computeIfAbsent(bound,
				(_) -> this.simulation.nextAddress());
		this.boundByAdvertised.put(advertised, bound);
		this.simulation.network().silent(advertised, true);
		return config.withNetwork((network) -> network.withAdvertiseAddress(advertised.getAddress()));
	}

	/** Forwards to all addresses but these. Open connections are not affected. */
	void setUnreachable(Collection<InetSocketAddress> bound) {
		this.unreachable = Set.copyOf(bound);
	}

	Transport decorate(Transport transport) {
		return (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(), new Class<?>[] { Transport.class },
				(_, method, arguments) -> method.invoke(transport,
						(arguments != null) ? Arrays.stream(arguments).map(this::forward).toArray() : null));
	}

	private Object forward(Object argument) {
		InetSocketAddress bound = (argument instanceof InetSocketAddress address) ? this.boundByAdvertised.get(address)
				: null;
		return (bound != null && !this.unreachable.contains(bound)) ? bound : argument;
	}

}
