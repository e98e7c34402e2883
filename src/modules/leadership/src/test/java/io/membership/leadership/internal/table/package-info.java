@NullMarked
package io.membership.leadership.internal.table;

import org.jspecify.annotations.NullMarked;
