/**
 * The parts of the console's overview that no other endpoint provides.
 */
@NullMarked
package io.membership.console.internal.overview;

import org.jspecify.annotations.NullMarked;
