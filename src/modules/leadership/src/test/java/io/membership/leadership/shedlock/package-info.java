@NullMarked
package io.membership.leadership.shedlock;

import org.jspecify.annotations.NullMarked;
