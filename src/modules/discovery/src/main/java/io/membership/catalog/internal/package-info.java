/**
 * Assembles and runs the local services and the catalog of a member.
 */
@NullMarked
package io.membership.catalog.internal;

import org.jspecify.annotations.NullMarked;
