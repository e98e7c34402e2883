/** Endpoint, health and meters of leader election. */
@Internal
@NullMarked
package io.membership.leadership.actuate;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
