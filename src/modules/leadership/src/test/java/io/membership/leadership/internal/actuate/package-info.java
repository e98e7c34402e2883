@NullMarked
package io.membership.leadership.internal.actuate;

import org.jspecify.annotations.NullMarked;
