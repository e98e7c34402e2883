/** Auto-configuration of leaders and locks. */
@NullMarked
package io.membership.leadership.autoconfigure;

import org.jspecify.annotations.NullMarked;
