package io.membership.bus;

/**
 * Makes all members reload their configuration, as Spring Cloud's {@code refresh}
 * endpoint does for a single instance. Publish it as an application event. Applications
 * without Spring Cloud Context ignore it.
 *
 * @since 0.1.0
 */
@RemoteEvent
public record ClusterRefreshEvent() {

}
