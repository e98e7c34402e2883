package io.membership.jobs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.simulation.cluster.SimulatedMember;

/** Coordinations of the members of a simulated cluster, with the events of each. */
public final class Coordinations {

	private final Map<SimulatedMember, Coordination> all = new HashMap<>();

	private final Map<SimulatedMember, List<CoordinationEvent>> events = new HashMap<>();

	private final QuorumConfig config;

	public Coordinations(QuorumConfig config) {
		this.config = config;
	}

	/**
	 * Starts the coordination of members that have started, for the first time or again.
	 */
	public void start(List<SimulatedMember> members) {
		for (SimulatedMember member : members) {
			Coordination coordination = Coordination.of(member.cluster(), this.config);
			List<CoordinationEvent> received = this.events.computeIfAbsent(member, (key) -> new ArrayList<>());
			coordination.subscribePaused(received::add).resume();
			coordination.start();
			this.all.put(member, coordination);
		}
	}

	public Coordination of(SimulatedMember member) {
		return this.all.get(member);
	}

	QuorumState stateOf(SimulatedMember member) {
		return of(member).quorum().status().state();
	}

	<E extends CoordinationEvent> List<E> events(SimulatedMember member, Class<E> kind) {
		return this.events.get(member).stream().filter(kind::isInstance).map(kind::cast).toList();
	}

}
