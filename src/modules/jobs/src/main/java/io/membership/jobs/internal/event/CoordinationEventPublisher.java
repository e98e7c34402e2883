package io.membership.jobs.internal.event;

import io.membership.jobs.Coordination;
import io.membership.jobs.CoordinationEvent;
import io.membership.jobs.QuorumState;
import io.membership.jobs.event.CoordinationApplicationEvent;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.jobs.event.QuorumLostEvent;
import io.membership.jobs.event.QuorumRestoredEvent;
import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.context.ApplicationContext;

/** Publishes each {@link CoordinationApplicationEvent} once the context is refreshed. */
public final class CoordinationEventPublisher extends ContextSubscriber {

	/** Starts buffering events immediately. */
	public CoordinationEventPublisher(ApplicationContext context, LocalNode node, Coordination coordination) {
		super(context);
		addSubscription(coordination.subscribePaused((event) -> publish(node, toApplicationEvent(event))));
	}

	private static CoordinationApplicationEvent toApplicationEvent(CoordinationEvent event) {
		return switch (event) {
			case CoordinationEvent.QuorumChanged(var status) ->
				(status.state() == QuorumState.PRESENT) ? new QuorumRestoredEvent(status) : new QuorumLostEvent(status);
			case CoordinationEvent.CandidatesChanged(var candidates) -> new OwnersChangedEvent(candidates);
		};
	}

}
