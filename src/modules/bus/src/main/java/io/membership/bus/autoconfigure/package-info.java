/** Auto-configuration for remote events, cache eviction and remote refresh. */
@NullMarked
package io.membership.bus.autoconfigure;

import org.jspecify.annotations.NullMarked;
