/**
 * The implementation of state channels: who holds a state, how its changes are sent, and
 * the exchanges that fetch it, repair it, and hand it over.
 */
@NullMarked
package io.membership.channel.internal.state;

import org.jspecify.annotations.NullMarked;
