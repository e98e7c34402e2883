package io.membership.spring.event.internal;

import java.util.List;

import io.membership.SafeText;
import io.membership.spring.Clusters;
import io.membership.spring.event.NamedClusterEvent;
import io.membership.spring.event.ServiceEvent;
import io.membership.spring.observation.MessageObserver;
import io.membership.spring.observation.ObservedMessageType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Calls the methods annotated with {@link io.membership.spring.OnServiceChange} for the
 * {@link ServiceEvent}s of all clusters.
 */
final class ServiceChangeListener implements SmartApplicationListener {

	private static final Logger logger = LoggerFactory.getLogger(ServiceChangeListener.class);

	private final List<HandlerMethod> methods;

	private final Clusters clusters;

	private final MessageObserver observer;

	ServiceChangeListener(List<HandlerMethod> methods, Clusters clusters, MessageObserver observer) {
		this.methods = List.copyOf(methods);
		this.clusters = clusters;
		this.observer = observer;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return ServiceEvent.class.isAssignableFrom(type) || type == NamedClusterEvent.class;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ServiceEvent change) {
			inScope(Clusters.PRIMARY, change);
		}
		else if (event instanceof NamedClusterEvent<?> additional
				&& additional.getEvent() instanceof ServiceEvent change) {
			inScope(additional.getClusterName(), change);
		}
	}

	private void inScope(String clusterName, ServiceEvent event) {
		this.clusters.get(clusterName)
			.ifPresent((cluster) -> HandlerScope.of(clusterName, cluster).run(() -> changed(clusterName, event)));
	}

	private void changed(String clusterName, ServiceEvent event) {
		for (HandlerMethod method : this.methods) {
			if (method.takes(clusterName, event.getServiceName())) {
				try {
					this.observer.process(method.message(ObservedMessageType.SERVICE_CHANGE, clusterName,
							event.getServiceName(), null), () -> {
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
