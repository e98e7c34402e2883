/**
 * Operations that only other modules and tests use.
 */
@NullMarked
package io.membership.channel.internal;

import org.jspecify.annotations.NullMarked;
