/** The replicated message log that carries remote events. */
@Internal
@NullMarked
package io.membership.bus.log;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
