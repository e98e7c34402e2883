/**
 * Explains to an operator why two members cannot communicate, and what to change.
 */
@NullMarked
package io.membership.gossip.internal.advice;

import org.jspecify.annotations.NullMarked;
