package io.membership.bus;

import io.membership.SafeText;

import org.springframework.context.PayloadApplicationEvent;

/**
 * Published for each {@link RemoteEvent} of another member. A listener that takes the
 * payload hears it, too; take this event to hear only those of others, or to learn which
 * member has sent it.
 *
 * @param <T> type of the payload
 * @since 0.1.0
 */
public final class ReceivedRemoteEvent<T> extends PayloadApplicationEvent<T> {

	private final String member;

	/**
	 * Creates the event.
	 * @param source the object that has received it
	 * @param member the name of the sender
	 * @param payload the event of the other member
	 */
	public ReceivedRemoteEvent(Object source, String member, T payload) {
		super(source, payload);
		this.member = member;
	}

	/**
	 * Returns the name of the member that has published the event.
	 * @return the name, untrusted text
	 */
	public String getMember() {
		return this.member;
	}

	@Override
	public String toString() {
		return "ReceivedRemoteEvent[" + getPayload().getClass().getName() + " of " + SafeText.of(this.member) + "]";
	}

}
