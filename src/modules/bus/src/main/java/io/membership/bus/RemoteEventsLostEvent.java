package io.membership.bus;

import io.membership.SafeText;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this member has missed events of another one for good, because it was
 * cut off for several minutes. Listeners can then read again what the events would have
 * changed.
 *
 * @since 0.1.0
 * @see RemoteEvent
 */
public final class RemoteEventsLostEvent extends ApplicationEvent {

	private final String member;

	private final long count;

	/**
	 * Creates the event.
	 * @param source the object that receives events
	 * @param member the name of the sender
	 * @param count the number of lost events
	 */
	public RemoteEventsLostEvent(Object source, String member, long count) {
		super(source);
		this.member = member;
		this.count = count;
	}

	/**
	 * Returns the name of the member whose events are lost.
	 * @return the name, untrusted text
	 */
	public String getMember() {
		return this.member;
	}

	/**
	 * Returns how many events are lost.
	 * @return the number
	 */
	public long getCount() {
		return this.count;
	}

	@Override
	public String toString() {
		return "RemoteEventsLostEvent[" + this.count + " of " + SafeText.of(this.member) + "]";
	}

}
