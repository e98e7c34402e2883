package io.membership.spring.event;

import java.nio.charset.StandardCharsets;

import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;

/**
 * Published once for each user event of Serf's protocol. Name and payload come from the
 * network and are untrusted.
 *
 * @since 0.1.0
 */
public final class UserEvent extends ApplicationEvent {

	private final SerfEvent.User event;

	/**
	 * Creates the event.
	 * @param event the user event
	 */
	public UserEvent(SerfEvent.User event) {
		super(event);
		this.event = event;
	}

	/**
	 * Returns the name of the event.
	 * @return the name, untrusted text
	 */
	public String getName() {
		return this.event.name();
	}

	/**
	 * Returns the payload.
	 * @return a copy of the bytes
	 */
	public byte[] getPayload() {
		return this.event.payload().clone();
	}

	/**
	 * Returns the payload as text.
	 * @return the bytes decoded as UTF-8, malformed bytes replaced; untrusted text
	 */
	public String getText() {
		return new String(this.event.payload(), StandardCharsets.UTF_8);
	}

	/**
	 * Returns the Lamport time of the event.
	 * @return the Lamport time, unsigned
	 */
	public long getLamportTime() {
		return this.event.time();
	}

	/**
	 * Returns whether the sender allows receivers to deliver only the latest event of
	 * this name.
	 * @return whether it may be coalesced
	 */
	public boolean isCoalesced() {
		return this.event.coalesce();
	}

	/**
	 * Returns the sender's trace context.
	 * @return the W3C traceparent header, or {@code null} if there is none
	 */
	public @Nullable String getTraceParent() {
		return this.event.traceParent();
	}

	@Override
	public String toString() {
		return "UserEvent[" + SafeText.of(getName()) + ", " + this.event.payload().length + " bytes]";
	}

}
