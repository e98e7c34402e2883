/**
 * Serf's member table: tags, join and leave intents, coordinates and reaping.
 */
@NullMarked
package io.membership.cluster.internal.members;

import org.jspecify.annotations.NullMarked;
