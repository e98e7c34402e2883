package io.membership.console.actuate;

import java.util.List;

import io.membership.Internal;
import io.membership.console.history.ClusterHistories;
import io.membership.console.history.ClusterHistory;
import io.membership.console.history.HistoryEntry;
import io.membership.spring.Clusters;
import io.membership.spring.actuate.ClusterEventsEndpoint;
import io.membership.spring.actuate.ErrorDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds the event history to the {@link ClusterEventsEndpoint}. A request that accepts
 * {@code text/event-stream} receives the same events as a stream.
 */
@Internal
@EndpointWebExtension(endpoint = ClusterEventsEndpoint.class)
public final class ClusterEventsEndpointWebExtension implements AopInfrastructureBean {

	private final ClusterHistories histories;

	/**
	 * Creates the extension.
	 * @param histories the histories of the application's clusters
	 */
	public ClusterEventsEndpointWebExtension(ClusterHistories histories) {
		this.histories = histories;
	}

	/**
	 * Returns up to 1,000 recent events of each kind, as observed by the local member.
	 * @param after the ID after which to start, or {@code null} for all events
	 * @param cluster the name of the cluster, or {@code null} for the primary cluster
	 * @return 200 with the events, oldest first, or 400 if the cluster is unknown
	 */
	@ReadOperation
	@RegisterReflectionForBinding({ EventsDescriptor.class, HistoryEntry.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> events(@Nullable Long after, @Nullable String cluster) {
		ClusterHistory history = this.histories.get((cluster != null) ? cluster : Clusters.PRIMARY).orElse(null);
		if (history == null) {
			return new WebEndpointResponse<>(
					new ErrorDescriptor("There is no cluster '" + cluster + "'.", this.histories.names()),
					WebEndpointResponse.STATUS_BAD_REQUEST);
		}
		return new WebEndpointResponse<>(new EventsDescriptor(history.after((after != null) ? after : 0)));
	}

	/**
	 * Recent events.
	 *
	 * @param events the events, oldest first
	 */
	public record EventsDescriptor(List<HistoryEntry> events) implements OperationResponseBody {
	}

}
