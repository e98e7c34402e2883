package io.membership.spring.event.internal;

import java.util.List;

import io.membership.SafeText;
import io.membership.spring.event.ServiceEvent;
import io.membership.spring.observation.MessageObserver;
import io.membership.spring.observation.ObservedMessageType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationListener;

/**
 * Calls the methods annotated with {@link io.membership.spring.OnServiceChange} for each
 * {@link ServiceEvent}.
 */
final class ServiceChangeListener implements ApplicationListener<ServiceEvent> {

	private static final Logger logger = LoggerFactory.getLogger(ServiceChangeListener.class);

	private final List<HandlerMethod> methods;

	private final HandlerScope scope;

	private final MessageObserver observer;

	ServiceChangeListener(List<HandlerMethod> methods, HandlerScope scope, MessageObserver observer) {
		this.methods = List.copyOf(methods);
		this.scope = scope;
		this.observer = observer;
	}

	@Override
	public void onApplicationEvent(ServiceEvent event) {
		this.scope.run(() -> changed(event));
	}

	private void changed(ServiceEvent event) {
		for (HandlerMethod method : this.methods) {
			if (method.takes(event.getServiceName())) {
				try {
					this.observer.process(
							method.message(ObservedMessageType.SERVICE_CHANGE, event.getServiceName(), null), () -> {
								method.call(event);
								return AsyncResult.of(null);
							});
				}
				catch (Exception | LinkageError | AssertionError | StackOverflowError ex) {
					logger.atWarn()
						.setCause(ex)
						.addKeyValue("method", method)
						.addKeyValue("service", SafeText.of(event.getServiceName()))
						.log("{} has failed for a change of '{}'", method, SafeText.of(event.getServiceName()));
				}
			}
		}
	}

}
