/**
 * Configuration properties.
 */
@NullMarked
package io.membership.agent.internal.properties;

import org.jspecify.annotations.NullMarked;
