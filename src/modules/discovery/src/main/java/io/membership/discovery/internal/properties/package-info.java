/**
 * Configuration properties.
 */
@NullMarked
package io.membership.discovery.internal.properties;

import org.jspecify.annotations.NullMarked;
