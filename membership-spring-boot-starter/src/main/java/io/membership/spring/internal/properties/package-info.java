/**
 * The groups of the {@code membership.*} properties, one record each.
 */
@NullMarked
package io.membership.spring.internal.properties;

import org.jspecify.annotations.NullMarked;
