/**
 * Ways to find members to join: a file, DNS, or several providers combined.
 */
@NullMarked
package io.membership.seeds;

import org.jspecify.annotations.NullMarked;
