/**
 * The gossiped catalog: its wire format, the local replica and the view that readers see.
 * Not part of the API.
 */
@NullMarked
package io.membership.catalog.internal.replica;

import org.jspecify.annotations.NullMarked;
