/**
 * Cluster-wide key management: operations that every member executes, phased rotation,
 * and the keyring file in Serf's format.
 */
@NullMarked
package io.membership.cluster.keys;

import org.jspecify.annotations.NullMarked;
