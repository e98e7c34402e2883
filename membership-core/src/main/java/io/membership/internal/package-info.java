/**
 * Helpers that all layers share. Packages with an {@code internal} segment are not API.
 */
@NullMarked
package io.membership.internal;

import org.jspecify.annotations.NullMarked;
