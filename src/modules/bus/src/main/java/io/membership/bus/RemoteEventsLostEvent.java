package io.membership.bus;

import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.ModuleEvent;

import org.springframework.context.ApplicationEvent;

/**
 * Published when remote events from another member are permanently lost, for example
 * because this member was unreachable for several minutes or could not decode them, or
 * does not accept their type although it has a listener for it. Listeners can reload the
 * state that the events would have changed.
 *
 * @since 0.1.0
 * @see RemoteEvent
 */
@ModuleEvent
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
	 * Returns the name of the member whose events were lost.
	 * @return the member name (untrusted)
	 */
	public String getMember() {
		return this.member;
	}

	/**
	 * Returns the number of lost events.
	 * @return the number
	 */
	public long getCount() {
		return this.count;
	}

	@Override
	public String toString() {
		return "RemoteEventsLostEvent[" + this.count + " from " + SafeText.of(this.member) + "]";
	}

}
