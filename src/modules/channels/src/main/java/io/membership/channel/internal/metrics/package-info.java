/**
 * Meters of the topics.
 */
@NullMarked
package io.membership.channel.internal.metrics;

import org.jspecify.annotations.NullMarked;
