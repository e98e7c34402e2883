@NullMarked
package io.membership.leadership.voter;

import org.jspecify.annotations.NullMarked;
