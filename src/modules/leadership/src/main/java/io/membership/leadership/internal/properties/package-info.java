/**
 * Configuration properties.
 */
@NullMarked
package io.membership.leadership.internal.properties;

import org.jspecify.annotations.NullMarked;
