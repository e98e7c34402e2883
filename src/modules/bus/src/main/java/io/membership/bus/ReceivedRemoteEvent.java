package io.membership.bus;

import io.membership.internal.SafeText;
import io.membership.spring.internal.event.ModuleEvent;

import org.springframework.context.PayloadApplicationEvent;

/**
 * Published for each {@link RemoteEvent} received from another member. Listeners for the
 * payload type receive both local and remote events; listen for this type to receive only
 * remote events or to identify the sender.
 *
 * @param <T> type of the payload
 * @since 0.1.0
 */
@ModuleEvent
public final class ReceivedRemoteEvent<T> extends PayloadApplicationEvent<T> {

	private final String member;

	/**
	 * Creates the event.
	 * @param source the object that received the event
	 * @param member the name of the sender
	 * @param payload the event that was received
	 */
	public ReceivedRemoteEvent(Object source, String member, T payload) {
		super(source, payload);
		this.member = member;
	}

	/**
	 * Returns the name of the member that published the event.
	 * @return the member name (untrusted)
	 */
	public String getMember() {
		return this.member;
	}

	@Override
	public String toString() {
		return "ReceivedRemoteEvent[" + getPayload().getClass().getName() + " from " + SafeText.of(this.member) + "]";
	}

}
