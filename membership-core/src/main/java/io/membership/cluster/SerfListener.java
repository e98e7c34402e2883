package io.membership.cluster;

/**
 * Receives cluster events. Called off the event loop, one call at a time, in order.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface SerfListener {

	/**
	 * Called for each event.
	 * @param event the event
	 */
	void clusterEvent(SerfEvent event);

}
