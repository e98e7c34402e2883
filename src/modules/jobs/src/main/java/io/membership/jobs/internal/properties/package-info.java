/**
 * Configuration properties.
 */
@NullMarked
package io.membership.jobs.internal.properties;

import org.jspecify.annotations.NullMarked;
