/** Starts, leaves and stops the member within the application's lifecycle. */
@NullMarked
package io.membership.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
