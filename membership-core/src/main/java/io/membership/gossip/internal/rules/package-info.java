/**
 * The protocol's rules as pure functions: formulas for timeouts and limits, and checks of
 * incarnations, versions and messages.
 */
@NullMarked
package io.membership.gossip.internal.rules;

import org.jspecify.annotations.NullMarked;
