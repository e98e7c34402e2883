/** Application events for the quorum and the owners of keys. */
@NullMarked
package io.membership.jobs.event;

import org.jspecify.annotations.NullMarked;
