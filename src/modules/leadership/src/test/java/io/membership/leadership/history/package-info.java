/**
 * What members in separate processes believe about one role, and whether it can be true.
 */
@NullMarked
package io.membership.leadership.history;

import org.jspecify.annotations.NullMarked;
