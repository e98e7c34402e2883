/** Auto-configuration for the console and the event history. */
@NullMarked
package io.membership.console.autoconfigure;

import org.jspecify.annotations.NullMarked;
