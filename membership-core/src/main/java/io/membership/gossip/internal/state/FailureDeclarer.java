package io.membership.gossip.internal.state;

import io.membership.internal.wire.Message;

/**
 * Lets the parts that are built before the state machine call
 * {@link StateMachine#declareDead}.
 */
public interface FailureDeclarer {

	void declareDead(Message.Dead dead);

}
