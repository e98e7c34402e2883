/** Endpoint, health and meters of leaders and locks. */
@Internal
@NullMarked
package io.membership.leadership.actuate;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
