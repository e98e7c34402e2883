package io.membership.remedies.autoconfigure;

import io.membership.remedies.Remedies;
import io.membership.remedies.RemedyEvent;
import io.membership.spring.event.ContextSubscriber;

import org.springframework.context.ApplicationContext;
import org.springframework.context.PayloadApplicationEvent;

/**
 * Publishes each {@link RemedyEvent} of the local member as an application event. Events
 * that arrive before the context is refreshed are published afterwards.
 */
final class RemedyEventPublisher extends ContextSubscriber {

	RemedyEventPublisher(ApplicationContext context, Remedies remedies) {
		super(context);
		add(remedies.subscribePaused((event) -> context.publishEvent(new PayloadApplicationEvent<>(this, event))));
	}

}
