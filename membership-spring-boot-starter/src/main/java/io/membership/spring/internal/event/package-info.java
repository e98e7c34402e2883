/**
 * Publishes the member's events in the application context.
 */
@NullMarked
package io.membership.spring.internal.event;

import org.jspecify.annotations.NullMarked;
