@NullMarked
package io.membership.leadership.table;

import org.jspecify.annotations.NullMarked;
