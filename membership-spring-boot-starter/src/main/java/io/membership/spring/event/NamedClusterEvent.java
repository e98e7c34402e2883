package io.membership.spring.event;

import io.membership.spring.Clusters;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/**
 * Published for each event of a cluster under {@code membership.clusters}, so that a
 * listener for the plain event receives only those of the primary cluster. To receive the
 * others, use this type in an {@link EventListener} method:
 * <pre class="code"> &#64;EventListener void
 * failed(NamedClusterEvent&lt;MemberFailedEvent&gt; event) </pre> A condition such as
 * {@code event.clusterName == 'wan'} selects one of them.
 *
 * @param <E> type of the event
 * @since 0.1.0
 */
public final class NamedClusterEvent<E extends ApplicationEvent> extends ApplicationEvent
		implements ResolvableTypeProvider {

	private final String clusterName;

	private final E event;

	/**
	 * Creates the event.
	 * @param clusterName the name under {@code membership.clusters}
	 * @param event the event of that cluster
	 */
	public NamedClusterEvent(String clusterName, E event) {
		super(event.getSource());
		this.clusterName = clusterName;
		this.event = event;
	}

	/**
	 * Returns the name of the cluster within the application.
	 * @return the name under {@code membership.clusters}
	 */
	public String getClusterName() {
		return this.clusterName;
	}

	/**
	 * Returns the event of that cluster.
	 * @return the event
	 */
	public E getEvent() {
		return this.event;
	}

	@Override
	public ResolvableType getResolvableType() {
		return ResolvableType.forClassWithGenerics(NamedClusterEvent.class, ResolvableType.forInstance(this.event));
	}

	/** Returns what to publish for an event of a cluster. */
	static ApplicationEvent of(String clusterName, ApplicationEvent event) {
		return clusterName.equals(Clusters.PRIMARY) ? event : new NamedClusterEvent<>(clusterName, event);
	}

	@Override
	public String toString() {
		return this.event + " of the cluster '" + this.clusterName + "'";
	}

}
