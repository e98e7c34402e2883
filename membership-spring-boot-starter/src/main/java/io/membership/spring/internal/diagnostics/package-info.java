/** Failure analyzers that name the property or bean to change after a failed startup. */
@NullMarked
package io.membership.spring.internal.diagnostics;

import org.jspecify.annotations.NullMarked;
