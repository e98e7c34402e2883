/**
 * Supports the seed providers of the starter and the modules.
 */
@NullMarked
package io.membership.seeds.internal;

import org.jspecify.annotations.NullMarked;
