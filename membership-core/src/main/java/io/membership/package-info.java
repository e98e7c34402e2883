/**
 * Types shared by all layers of the core: the member model, the keys of a cluster, and
 * the exception for invalid settings.
 */
@NullMarked
package io.membership;

import org.jspecify.annotations.NullMarked;
