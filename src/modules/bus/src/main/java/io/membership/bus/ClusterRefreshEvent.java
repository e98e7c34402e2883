package io.membership.bus;

/**
 * Asks all members to read their configuration again, as Spring Cloud's endpoint
 * {@code refresh} does for one. Publish it as an application event; applications without
 * Spring Cloud Context ignore it.
 *
 * @since 0.1.0
 */
@RemoteEvent
public record ClusterRefreshEvent() {

}
