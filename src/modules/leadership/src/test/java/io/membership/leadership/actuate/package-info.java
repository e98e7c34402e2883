@NullMarked
package io.membership.leadership.actuate;

import org.jspecify.annotations.NullMarked;
