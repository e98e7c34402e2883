package io.membership.spring.internal.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * User events, and how events reach the listeners.
 *
 * @param sizeLimit Size of the largest user event, including its name and about 30 bytes
 * of encoding, at most 9216B. Raise it only in small clusters: an event must fit into one
 * packet and travels to every member several times. Use the same value on all members.
 * @param buffer Approximate number of recent user events that the member remembers, to
 * deliver each only once. Older events are discarded. Raise it if more events can be
 * published while a member is cut off. Each push/pull carries this buffer.
 * @param replayOnJoin Whether the first join delivers user events from before it. Set it
 * to true if events carry state that a new member needs. With a snapshot, a restarted
 * member receives the events that it missed regardless.
 * @param queueCapacity Maximum number of events pending for an application listener. When
 * the queue is full, user events are dropped and changes of one member are coalesced.
 * Raise it for bursts; it does not help a listener that is always too slow. The same
 * limit applies to outgoing user events; any more are rejected.
 * @param coalesce Coalescing of events that occur in quick succession.
 */
public record EventsProperties(@DefaultValue("512B") DataSize sizeLimit, @DefaultValue("512") int buffer,
		@DefaultValue("false") boolean replayOnJoin, @DefaultValue("16384") int queueCapacity,
		@DefaultValue Coalesce coalesce) {

	/**
	 * Coalescing of events that occur in quick succession.
	 * 
	 * @param memberPeriod Maximum time for which member changes are batched, keeping only
	 * the last state of each member. Raise it (Serf's agent uses 3s) if listeners do
	 * expensive work on every change, such as rewriting a configuration; each change is
	 * then delivered later. Zero delivers each change immediately.
	 * @param memberQuiescentPeriod Quiet time after which batched member changes are
	 * delivered early. Always set it together with member-period (Serf's agent uses 1s),
	 * because zero disables batching. Raise it if related changes are further apart; a
	 * single change is then delivered later.
	 * @param userPeriod Maximum time for which coalescable user events are held, so that
	 * only the latest with each name is delivered. Raise it if events repeat quickly and
	 * only the last matters. Zero delivers each event immediately.
	 * @param userQuiescentPeriod Quiet time after which held user events are delivered
	 * early. Always set it together with user-period (Serf's agent uses 1s), because zero
	 * disables holding. Raise it if repeated events are further apart; a single event is
	 * then delivered later.
	 */
	public record Coalesce(@DefaultValue("0s") Duration memberPeriod,
			@DefaultValue("0s") Duration memberQuiescentPeriod, @DefaultValue("0s") Duration userPeriod,
			@DefaultValue("0s") Duration userQuiescentPeriod) {

	}

}
