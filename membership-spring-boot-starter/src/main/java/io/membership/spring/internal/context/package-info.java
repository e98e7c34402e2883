/**
 * Types that the auto-configurations of the starter and the modules share.
 */
@NullMarked
package io.membership.spring.internal.context;

import org.jspecify.annotations.NullMarked;
