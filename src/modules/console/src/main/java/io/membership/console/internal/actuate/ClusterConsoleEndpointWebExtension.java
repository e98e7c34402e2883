package io.membership.console.internal.actuate;

import java.util.List;
import java.util.function.Supplier;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryEntry;
import io.membership.console.internal.overview.OverviewProvider;
import io.membership.console.internal.overview.OverviewProvider.Overview;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds the data of the overview and the event history to the
 * {@link ClusterConsoleEndpoint}. They contain member names, so they are available only
 * if the {@code cluster} endpoint is too.
 */
@EndpointWebExtension(endpoint = ClusterConsoleEndpoint.class)
public final class ClusterConsoleEndpointWebExtension implements AopInfrastructureBean {

	private final OverviewProvider overviewProvider;

	private final @Nullable ClusterHistory history;

	private final Supplier<PathMappedEndpoints> endpoints;

	/** The history is {@code null} if events are not recorded. */
	public ClusterConsoleEndpointWebExtension(OverviewProvider overviewProvider, @Nullable ClusterHistory history,
			Supplier<PathMappedEndpoints> endpoints) {
		this.overviewProvider = overviewProvider;
		this.history = history;
		this.endpoints = endpoints;
	}

	/**
	 * Returns the overview, or up to 1,000 recent events of each kind. A request for the
	 * events that accepts {@code text/event-stream} receives them as a stream instead.
	 * @param part {@code overview} or {@code events}
	 * @param after the ID of the event after which to start, or {@code null} for all
	 * @return the part, or {@code null} if it is not available
	 */
	@ReadOperation
	@RegisterReflectionForBinding({ Overview.class, EventsDescriptor.class })
	public @Nullable OperationResponseBody part(@Selector String part, @Nullable Long after) {
		if (this.endpoints.get().getPath(EndpointId.of("cluster")) == null) {
			return null;
		}
		if (part.equals("events") && this.history != null) {
			return new EventsDescriptor(this.history.entriesAfter((after != null) ? after : 0));
		}
		return part.equals("overview") ? this.overviewProvider.get() : null;
	}

	/**
	 * Recent events.
	 *
	 * @param events the events, oldest first
	 */
	public record EventsDescriptor(List<HistoryEntry> events) implements OperationResponseBody {
	}

}
