/** What the modules may use. Not public API. */
@NullMarked
package io.membership.internal.spi;

import org.jspecify.annotations.NullMarked;
