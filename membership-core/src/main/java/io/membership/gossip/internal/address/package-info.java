/**
 * Selects the address that the local member advertises, and validates the addresses of
 * other members.
 */
@NullMarked
package io.membership.gossip.internal.address;

import org.jspecify.annotations.NullMarked;
