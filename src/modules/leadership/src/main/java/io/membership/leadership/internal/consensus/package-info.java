/**
 * Interfaces that this library needs from a consensus engine. An adapter implements it;
 * no other package knows the engine.
 */
@NullMarked
package io.membership.leadership.internal.consensus;

import org.jspecify.annotations.NullMarked;
