/**
 * Spring Cloud's service discovery interfaces on top of the catalog.
 */
@NullMarked
package io.membership.discovery.internal.cloud;

import org.jspecify.annotations.NullMarked;
