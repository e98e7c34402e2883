/**
 * Publishes changes of the catalog in the application context.
 */
@NullMarked
package io.membership.discovery.internal.event;

import org.jspecify.annotations.NullMarked;
