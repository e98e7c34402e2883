package io.membership.jobs.event;

import io.membership.spring.event.MemberEvent;
import io.membership.spring.internal.spi.ModuleEvent;

import org.springframework.context.ApplicationEvent;

/**
 * Base class for events that the local member derives from its view of the cluster. The
 * two sides of a partition therefore publish different events. Published in order and
 * sequentially, but concurrently with {@link MemberEvent}s.
 *
 * @since 0.1.0
 */
@ModuleEvent
public abstract sealed class CoordinationApplicationEvent extends ApplicationEvent
		permits QuorumLostEvent, QuorumRestoredEvent, OwnersChangedEvent {

	CoordinationApplicationEvent(Object source) {
		super(source);
	}

}
