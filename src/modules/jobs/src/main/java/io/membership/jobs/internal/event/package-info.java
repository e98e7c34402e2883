/**
 * Publishes changes of the quorum and the owners in the application context.
 */
@NullMarked
package io.membership.jobs.internal.event;

import org.jspecify.annotations.NullMarked;
