/**
 * The state that the voters replicate: sessions, and the locks that they hold. Plain Java
 * without threads, clocks and input or output; the time is a value in each entry of the
 * log.
 */
@NullMarked
package io.membership.leadership.internal.table;

import org.jspecify.annotations.NullMarked;
