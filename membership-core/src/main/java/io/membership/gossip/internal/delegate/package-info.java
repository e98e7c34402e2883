/**
 * Calls the delegates and listeners of the application, or of the protocol layer above.
 */
@NullMarked
package io.membership.gossip.internal.delegate;

import org.jspecify.annotations.NullMarked;
