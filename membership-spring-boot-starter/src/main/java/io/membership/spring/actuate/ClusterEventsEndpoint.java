package io.membership.spring.actuate;

import java.nio.charset.StandardCharsets;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterMetrics.Gauge;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint that sends user events. Not accessible unless
 * {@code management.endpoint.clusterevents.access} is {@code unrestricted}. The
 * {@code membership-console} module adds a read operation for the event history.
 *
 * @since 0.1.0
 */
@WebEndpoint(id = "clusterevents", defaultAccess = Access.NONE)
public final class ClusterEventsEndpoint implements AopInfrastructureBean {

	private final Cluster cluster;

	/**
	 * Creates the endpoint.
	 * @param cluster the local member
	 */
	public ClusterEventsEndpoint(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Sends a user event to the whole cluster, including the local member.
	 * @param name its name
	 * @param payload its payload as text
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @return 200 once the event has left the send queue, 400 if it is too large
	 */
	@WriteOperation
	@RegisterReflectionForBinding({ PublishedEvent.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> publish(String name, @Nullable String payload,
			@Nullable Boolean coalesce) {
		return Answers.orBadRequest(() -> {
			byte[] bytes = ((payload != null) ? payload : "").getBytes(StandardCharsets.UTF_8);
			Waiting.of(this.cluster.publish(name, bytes, Boolean.TRUE.equals(coalesce)), "The event could not be sent");
			return new PublishedEvent(name, bytes.length, this.cluster.metrics().value(Gauge.EVENT_TIME));
		});
	}

	/**
	 * A sent event.
	 *
	 * @param name name of the event
	 * @param bytes size of its payload
	 * @param lamportTime the clock of user events after sending
	 */
	public record PublishedEvent(String name, int bytes, long lamportTime) implements OperationResponseBody {

	}

}
