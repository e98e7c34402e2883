package io.membership.spring.event;

import io.membership.SafeText;
import io.membership.spring.LocalNode;

import org.springframework.context.ApplicationEvent;

/**
 * Published when messages that another member broadcast can no longer be delivered,
 * because this member was unreachable or too slow for too long, or the sender crashed.
 * With Serf's protocol, these are user events and queries, and some of the events may
 * still arrive through push/pull. With memberlist's, they are direct broadcasts.
 * <p>
 * The event is published before the sender's next {@link UserEvent} or
 * {@link UserMessageEvent}. An application that derives state from those should reload
 * it.
 *
 * @since 0.1.0
 */
public final class MessagesLostEvent extends ApplicationEvent {

	private final String sender;

	private final long count;

	MessagesLostEvent(LocalNode source, String sender, long count) {
		super(source);
		this.sender = sender;
		this.count = count;
	}

	/**
	 * Returns the member that sent the messages.
	 * @return its name; untrusted text
	 */
	public String getSender() {
		return this.sender;
	}

	/**
	 * Returns how many messages were lost.
	 * @return the number of messages
	 */
	public long getCount() {
		return this.count;
	}

	@Override
	public String toString() {
		return "MessagesLostEvent[" + this.count + " from " + SafeText.of(this.sender) + "]";
	}

}
