/** Auto-configuration of leader election. */
@NullMarked
package io.membership.leadership.autoconfigure;

import org.jspecify.annotations.NullMarked;
