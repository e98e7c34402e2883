package io.membership.gossip;

import io.membership.MemberChange;

/**
 * A membership change. Events for one member are delivered in order; two joins are always
 * separated by a leave, a failure, or an eviction from a full member list.
 *
 * @param type the kind of change
 * @param member the member after the change
 * @since 0.1.0
 */
public record MemberlistEvent(MemberChange type, Member member) {
}
