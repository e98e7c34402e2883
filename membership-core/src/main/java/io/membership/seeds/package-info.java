/**
 * Ways to find members to join: a file or DNS.
 */
@NullMarked
package io.membership.seeds;

import org.jspecify.annotations.NullMarked;
