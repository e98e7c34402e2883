/**
 * Queries and their responses, including the internal queries for keys and name
 * conflicts.
 */
@NullMarked
package io.membership.cluster.internal.query;

import org.jspecify.annotations.NullMarked;
