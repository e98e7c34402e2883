package io.membership.jobs.event;

import io.membership.Internal;
import io.membership.jobs.Coordination;
import io.membership.spring.LocalNode;
import io.membership.spring.event.ContextSubscriber;

import org.springframework.context.ApplicationContext;

/** Publishes each {@link CoordinationApplicationEvent} once the context is refreshed. */
@Internal
public final class CoordinationEventPublisher extends ContextSubscriber {

	/**
	 * Creates the publisher, which buffers events from now on.
	 * @param context the context to publish in
	 * @param node the local member
	 * @param coordination its coordination
	 */
	public CoordinationEventPublisher(ApplicationContext context, LocalNode node, Coordination coordination) {
		super(context);
		add(coordination.subscribePaused((event) -> publish(node, CoordinationApplicationEvent.of(event))));
	}

}
