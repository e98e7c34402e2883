package io.membership.catalog;

/**
 * Receives changes in the catalog. Called off the event loop, one call at a time, in
 * order for each instance. A slow listener does not delay other listeners. Changes to an
 * instance that occur while it is busy are coalesced, but do not cancel each other out:
 * an instance that came and went is reported as registered and then as deregistered. Such
 * an instance is dropped, with a warning, only if the backlog exceeds the size of the
 * catalog by more than 1,024 instances. An instance is identified by its member, service
 * name and ID.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface CatalogListener {

	/**
	 * Called for a change.
	 * @param event the change
	 */
	void catalogEvent(CatalogEvent event);

}
