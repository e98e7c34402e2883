/** Application events that are delivered to all members of the cluster. */
@NullMarked
package io.membership.bus;

import org.jspecify.annotations.NullMarked;
