/**
 * Service discovery for Spring applications: events for changes of the catalog, and
 * {@link io.membership.discovery.OnServiceChange}.
 */
@NullMarked
package io.membership.discovery;

import org.jspecify.annotations.NullMarked;
