/**
 * Replicated state for either protocol: small changes are gossiped, large ones are sent
 * reliably, and pairwise exchanges recover missed changes.
 */
@NullMarked
package io.membership.channel;

import org.jspecify.annotations.NullMarked;
