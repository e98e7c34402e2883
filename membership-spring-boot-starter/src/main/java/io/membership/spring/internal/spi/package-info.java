/** What the modules may use. Not public API. */
@NullMarked
package io.membership.spring.internal.spi;

import org.jspecify.annotations.NullMarked;
