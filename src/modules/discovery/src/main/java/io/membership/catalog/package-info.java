/**
 * Serverless service discovery, modeled on Consul. Each member is the authority for its
 * own services, every member holds the whole catalog, and anti-entropy repairs the
 * catalog after lost, delayed, duplicated or forged updates.
 * <p>
 * Start with {@link io.membership.catalog.ServiceCatalog} and
 * {@link io.membership.catalog.LocalServices}.
 */
@NullMarked
package io.membership.catalog;

import org.jspecify.annotations.NullMarked;
