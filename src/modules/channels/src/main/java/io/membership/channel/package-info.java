/**
 * Replicated state for either protocol: changes are broadcast reliably, and pairwise
 * exchanges recover missed changes.
 */
@NullMarked
package io.membership.channel;

import org.jspecify.annotations.NullMarked;
