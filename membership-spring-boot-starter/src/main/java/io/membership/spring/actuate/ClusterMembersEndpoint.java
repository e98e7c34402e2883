package io.membership.spring.actuate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.gossip.JoinResult;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint that joins a cluster and forces failed members to leave. Not accessible unless
 * {@code management.endpoint.clustermembers.access} is {@code unrestricted}.
 *
 * @since 0.1.0
 */
@WebEndpoint(id = "clustermembers", defaultAccess = Access.NONE)
public final class ClusterMembersEndpoint implements AopInfrastructureBean {

	private static final int CONFLICT = 409;

	private static final int GATEWAY_TIMEOUT = 504;

	private final Cluster cluster;

	/**
	 * Creates the endpoint.
	 * @param cluster the local member
	 */
	public ClusterMembersEndpoint(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Joins the cluster through known addresses.
	 * @param addresses the addresses, in the format of {@code membership.join},
	 * comma-separated in a body
	 * @param replay whether to receive user events from before the join
	 * @return 200 with the number of members reached, even if it is zero
	 */
	@WriteOperation
	@RegisterReflectionForBinding({ Joined.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> join(List<String> addresses, @Nullable Boolean replay) {
		return Answers.orBadRequest(() -> {
			if (addresses.isEmpty()) {
				throw new BadRequestException("No address to join is given.", List.of());
			}
			JoinResult result = Waiting.of(this.cluster.join(addresses, !Boolean.TRUE.equals(replay)),
					"The addresses could not be joined");
			return new Joined(result.reached(), result.failures());
		});
	}

	/**
	 * Marks a failed member as left in the whole cluster, so that no member tries to
	 * reconnect to it.
	 * @param prune whether all members also remove it immediately
	 * @param name its name, in parts if it contains slashes
	 * @return 204 if the intent was gossiped, 404 if the member is not known, 409 if it
	 * is present, 504 if the intent could not be gossiped in time
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> forceLeave(@Nullable Boolean prune,
			@Selector(match = Match.ALL_REMAINING) String... name) {
		ClusterMember member = this.cluster.member(String.join("/", name)).orElse(null);
		if (member == null) {
			return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
		}
		if (member.status().isPresent()) {
			return new WebEndpointResponse<>(new ErrorDescriptor(
					"The member is " + member.status().serfName() + " and would refute its removal.", List.of()),
					CONFLICT);
		}
		try {
			Waiting.of(this.cluster.forceLeave(member.name(), Boolean.TRUE.equals(prune)),
					"The member was not removed");
		}
		catch (IllegalStateException ex) {
			if (ex.getCause() != null && (ex.getCause() instanceof TimeoutException
					|| ex.getCause().getCause() instanceof TimeoutException)) {
				return new WebEndpointResponse<>(
						new ErrorDescriptor("The removal could not be gossiped in time.", List.of()), GATEWAY_TIMEOUT);
			}
			throw ex;
		}
		return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
	}

	/**
	 * Marks a failed member, whose name may contain any characters, as left in the whole
	 * cluster.
	 * @param name its name
	 * @param prune whether all members also remove it immediately
	 * @return the same as for a name in the path
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> forceLeaveNamed(String name, @Nullable Boolean prune) {
		return forceLeave(prune, name);
	}

	/**
	 * The result of a join.
	 *
	 * @param reached number of members reached
	 * @param failures reasons of failures, by address
	 */
	public record Joined(int reached, Map<String, String> failures) implements OperationResponseBody {

	}

}
