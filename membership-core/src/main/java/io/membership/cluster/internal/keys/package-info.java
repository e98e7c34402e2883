/**
 * Key queries, key rotation and the keyring file.
 */
@NullMarked
package io.membership.cluster.internal.keys;

import org.jspecify.annotations.NullMarked;
