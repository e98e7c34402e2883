package io.membership.spring.internal.event;

import io.membership.Subscription;
import io.membership.spring.event.UserEvent;
import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.ModuleEvent;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Forwards a member's events to the listeners of a child context, because the member
 * belongs to the parent and Spring propagates events only from child to parent. The child
 * receives them from the end of its refresh until it starts closing.
 */
public final class ParentEventForwarder extends ContextSubscriber {

	/** Has no effect unless the member belongs to a parent of the given context. */
	public ParentEventForwarder(ConfigurableApplicationContext context) {
		super(context);
		if (context.getParent() instanceof ConfigurableApplicationContext parent && BeanFactoryUtils
			.beanNamesForTypeIncludingAncestors(parent, MembershipEventPublisher.class).length > 0) {
			addSubscription(new ForwardingListener(context, parent));
		}
	}

	/**
	 * Runs after the parent's own listeners, so that a failing listener in the child does
	 * not affect them.
	 */
	record ForwardingListener(ConfigurableApplicationContext context,
			ConfigurableApplicationContext parent) implements ApplicationListener<ApplicationEvent>, Subscription {

		/**
		 * Calls the child's multicaster directly, because {@code publishEvent} would pass
		 * the event back to the parent.
		 */
		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			if (isMembershipEvent(event)) {
				this.context
					.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
							ApplicationEventMulticaster.class)
					.multicastEvent(event);
			}
		}

		private static boolean isMembershipEvent(ApplicationEvent event) {
			return event.getClass().isAnnotationPresent(ModuleEvent.class)
					|| event.getClass().getPackageName().equals(UserEvent.class.getPackageName())
					|| event.getSource() instanceof LocalNode || event.getSource() instanceof ContextSubscriber;
		}

		@Override
		public void resume() {
			this.parent.addApplicationListener(this);
		}

		@Override
		public void close() {
			this.parent.removeApplicationListener(this);
		}

	}

}
