@NullMarked
package io.membership.leadership.ratis;

import org.jspecify.annotations.NullMarked;
