package io.membership.channel;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.internal.InternalSimulation;
import org.mockito.Answers;

import static org.mockito.Mockito.mock;

/** A host of the simulated network that is no member. */
public final class Intruder {

	private Intruder() {
	}

	/** Returns its transport, which ignores everything that it receives. */
	public static Transport bind(SimulatedCluster cluster) {
		try {
			Transport transport = InternalSimulation.of(cluster.simulation())
				.transportFactory()
				.bind(TransportOptions.of(cluster.simulation().nextAddress(), Duration.ofSeconds(10)));
			transport.start(mock(TransportHandler.class, Answers.RETURNS_MOCKS));
			return transport;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
