package io.membership.bus.internal;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.spring.internal.spi.HandlerMethods;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;

/**
 * Finds the payload types that an application listens to, without creating its beans.
 *
 * @param beans the bean factory of the context that has the member
 * @param methods its {@link EventListener} methods
 */
public record RemoteEventListeners(ConfigurableListableBeanFactory beans, List<Method> methods) {

	public RemoteEventListeners(ConfigurableListableBeanFactory beans) {
		this(beans, new HandlerMethods(beans, List.of(EventListener.class)).findAnnotatedMethods());
	}

	/** Returns the {@link RemoteEvent} types that the listeners name. */
	public List<Class<?>> namedTypes() {
		return payloadTypes().filter(RemoteEventTypes::isRemote).toList();
	}

	/**
	 * Returns the payload types of the listeners that run outside a transaction, with
	 * their permitted subclasses. Frameworks have beans that listen to all events, so
	 * those do not count.
	 */
	Stream<Class<?>> payloadTypes() {
		Stream<ResolvableType> ofMethods = this.methods.stream()
			.filter((method) -> !HandlerMethods.requiresTransaction(method))
			.flatMap(HandlerMethods::eventTypes);
		Stream<ResolvableType> ofBeans = Stream
			.of(this.beans.getBeanNamesForType(ApplicationListener.class, true, false))
			.filter(this.beans::containsBeanDefinition)
			.flatMap((name) -> Stream.of(this.beans.getMergedBeanDefinition(name).getResolvableType(),
					ResolvableType.forClass(this.beans.getType(name, false))))
			.map((type) -> type.as(ApplicationListener.class).getGeneric())
			.filter((event) -> payloadType(event) != Object.class || event.toClass() == ReceivedRemoteEvent.class);
		return Stream.concat(ofMethods, ofBeans)
			.flatMap((event) -> withPermittedSubclasses(payloadType(event)))
			.distinct();
	}

	private static Class<?> payloadType(ResolvableType event) {
		return event.toClass().isAssignableFrom(ReceivedRemoteEvent.class)
				? event.as(PayloadApplicationEvent.class).getGeneric().toClass() : event.toClass();
	}

	private static Stream<Class<?>> withPermittedSubclasses(Class<?> type) {
		return Stream.concat(Stream.of(type), type.isSealed()
				? Stream.of(type.getPermittedSubclasses()).flatMap(RemoteEventListeners::withPermittedSubclasses)
				: Stream.empty());
	}

}
