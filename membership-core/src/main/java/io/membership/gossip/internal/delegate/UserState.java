package io.membership.gossip.internal.delegate;

/**
 * The state of the application or the protocol layer, for one push/pull.
 *
 * @param bytes the state, or a fallback
 * @param current whether the delegate has provided it for this exchange
 */
public record UserState(byte[] bytes, boolean current) {

}
