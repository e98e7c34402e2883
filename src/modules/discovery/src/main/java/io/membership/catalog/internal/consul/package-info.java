/**
 * A catalog backend that registers the services of the local member with a Consul agent.
 */
@NullMarked
package io.membership.catalog.internal.consul;

import org.jspecify.annotations.NullMarked;
