/**
 * The records behind the configuration interfaces, with their defaults and validation.
 * Their constructors are not API, so that settings can be added.
 */
@NullMarked
package io.membership.gossip.internal.config;

import org.jspecify.annotations.NullMarked;
