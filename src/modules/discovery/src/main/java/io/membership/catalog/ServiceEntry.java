package io.membership.catalog;

/**
 * A service and its health, as published by its member. Immutable.
 *
 * @param service the service
 * @param health the aggregate health of all checks
 * @since 0.1.0
 */
public record ServiceEntry(ServiceDefinition service, HealthStatus health) {

}
