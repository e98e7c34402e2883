package io.membership.spring.event;

import org.springframework.context.ApplicationEvent;

/**
 * Published when other members may have taken this member for failed, and taken over its
 * work: a peer reports its failure, or it was paused for longer than the suspicion
 * timeout. One outage causes one event, with either protocol.
 * <p>
 * The event is a hint to check who owns the state that this instance holds. It can be
 * late, missed or needless, so it cannot prevent a stale request. It never means that the
 * state should be dropped, because that may be the only copy.
 *
 * @since 0.1.0
 */
public final class LocalOutageEvent extends ApplicationEvent {

	/**
	 * Creates the event.
	 * @param source the object that publishes it
	 */
	public LocalOutageEvent(Object source) {
		super(source);
	}

	@Override
	public String toString() {
		return "LocalOutageEvent";
	}

}
