package io.membership.spring.event;

import java.nio.charset.StandardCharsets;

import org.springframework.context.ApplicationEvent;

/**
 * Published for each user message, which is either a gossiped broadcast or a message sent
 * to this member. The same message may be published more than once. The bytes come from
 * the network and are untrusted.
 *
 * @since 0.1.0
 */
public final class MemberlistMessageEvent extends ApplicationEvent {

	private final byte[] message;

	/**
	 * Creates the event.
	 * @param message the bytes
	 */
	public MemberlistMessageEvent(byte[] message) {
		super(message);
		this.message = message.clone();
	}

	/**
	 * Returns the message.
	 * @return a copy of the bytes
	 */
	public byte[] getMessage() {
		return this.message.clone();
	}

	/**
	 * Returns the message as text.
	 * @return the bytes decoded as UTF-8, malformed bytes replaced; untrusted text
	 */
	public String getText() {
		return new String(this.message, StandardCharsets.UTF_8);
	}

	@Override
	public String toString() {
		return "MemberlistMessageEvent[" + this.message.length + " bytes]";
	}

}
