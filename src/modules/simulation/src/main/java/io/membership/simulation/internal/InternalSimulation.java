package io.membership.simulation.internal;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.Simulation;

/** Gives access to the transports of a simulation. */
public interface InternalSimulation extends Simulation {

	static InternalSimulation of(Simulation simulation) {
		return (InternalSimulation) simulation;
	}

	/** Decorates the transports of the members that are created afterward. */
	void decorateTransports(UnaryOperator<TransportFactory> decorator);

	/**
	 * Replaces the name service of the members that are created afterward.
	 * @param cached creates the ordinary lookup of each new process
	 * @param fresh answers the lookups that bypass the cache
	 */
	void resolveHostsWith(Supplier<HostResolver> cached, HostResolver fresh);

	/**
	 * Binds members to any address of this simulation.
	 * @return the factory
	 */
	TransportFactory transportFactory();

	/** Splits each later write to a stream into chunks of a size, and not at random. */
	void splitWritesInto(int chunkBytes);

	/** Records a failure, as if code under simulation had thrown it. */
	void recordFailure(Throwable cause);

}
