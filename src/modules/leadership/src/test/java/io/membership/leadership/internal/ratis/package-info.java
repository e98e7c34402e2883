@NullMarked
package io.membership.leadership.internal.ratis;

import org.jspecify.annotations.NullMarked;
