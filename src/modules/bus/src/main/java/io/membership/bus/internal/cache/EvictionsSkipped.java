package io.membership.bus.internal.cache;

/**
 * Local event that replaces the evictions that this member did not queue because its
 * listeners were stuck.
 *
 * @param member the name of their sender, untrusted text
 */
public record EvictionsSkipped(String member) {

}
