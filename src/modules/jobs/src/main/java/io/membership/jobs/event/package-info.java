/** Application events for the quorum, the owners of keys, and partitions. */
@NullMarked
package io.membership.jobs.event;

import org.jspecify.annotations.NullMarked;
