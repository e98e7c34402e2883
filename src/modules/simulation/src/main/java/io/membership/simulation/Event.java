package io.membership.simulation;

/** Something that happens at an instant of virtual time. */
@FunctionalInterface
interface Event {

	/** Runs the event. The virtual clock has already advanced to its time. */
	void fire();

}
