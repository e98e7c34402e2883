@NullMarked
package io.membership.leadership.internal.voter;

import org.jspecify.annotations.NullMarked;
