package io.membership.console.actuate;

import java.util.List;

import io.membership.Internal;
import io.membership.console.history.ClusterHistory;
import io.membership.console.history.HistoryEntry;
import io.membership.spring.actuate.ClusterEventsEndpoint;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds the event history to the {@link ClusterEventsEndpoint}. A request that accepts
 * {@code text/event-stream} receives the same events as a stream.
 */
@Internal
@EndpointWebExtension(endpoint = ClusterEventsEndpoint.class)
public final class ClusterEventsEndpointWebExtension implements AopInfrastructureBean {

	private final ClusterHistory history;

	/**
	 * Creates the extension.
	 * @param history the history of the cluster
	 */
	public ClusterEventsEndpointWebExtension(ClusterHistory history) {
		this.history = history;
	}

	/**
	 * Returns up to 1,000 recent events of each kind, as observed by the local member.
	 * @param after the ID after which to start, or {@code null} for all events
	 * @return the events, oldest first
	 */
	@ReadOperation
	public EventsDescriptor events(@Nullable Long after) {

		return new EventsDescriptor(this.history.after((after != null) ? after : 0));
	}

	/**
	 * Recent events.
	 *
	 * @param events the events, oldest first
	 */
	public record EventsDescriptor(List<HistoryEntry> events) implements OperationResponseBody {
	}

}
