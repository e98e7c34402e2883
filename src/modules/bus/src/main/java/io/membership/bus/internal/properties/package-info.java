/**
 * Configuration properties.
 */
@NullMarked
package io.membership.bus.internal.properties;

import org.jspecify.annotations.NullMarked;
