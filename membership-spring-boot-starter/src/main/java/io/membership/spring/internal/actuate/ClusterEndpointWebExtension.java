package io.membership.spring.internal.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.internal.config.DefaultQueryRequest;
import io.membership.gossip.JoinResult;
import io.membership.spring.internal.DefaultClusterTemplate;
import io.membership.spring.internal.TagExpressions;
import io.membership.spring.internal.spi.EndpointOperations;
import io.membership.spring.internal.spi.ErrorDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.core.NestedExceptionUtils;

/**
 * Maps the outcomes of {@link ClusterEndpoint} to HTTP statuses, and adds the operations
 * that join members and send messages.
 */
@EndpointWebExtension(endpoint = ClusterEndpoint.class)
public final class ClusterEndpointWebExtension implements AopInfrastructureBean {

	/** The addresses are parsed on the event loop. */
	private static final int MAX_JOIN_ADDRESSES = 512;

	private static final int STATUS_CONFLICT = 409;

	private static final int STATUS_GATEWAY_TIMEOUT = 504;

	/** Maximum time for which a query may hold a request thread. */
	private static final Duration MAX_QUERY_TIMEOUT = Duration.ofSeconds(60);

	private final ClusterEndpoint endpoint;

	public ClusterEndpointWebExtension(ClusterEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Returns the cluster, or one member.
	 * @param status statuses of the members to list; {@code null} for all
	 * @param tag tags of the members to list, as one {@code name=value} or a list of
	 * them; {@code null} for all
	 * @param coordinates whether to include network coordinates; {@code null} means false
	 * @param name name of the only member to return, as an alternative to the path
	 * variable for names with special characters, such as slashes; {@code null} for the
	 * cluster
	 * @return 200 with the cluster or the member, 400 with the valid values, or 404 if
	 * the member is not known
	 */
	@ReadOperation
	@RegisterReflectionForBinding(ErrorDescriptor.class)
	public WebEndpointResponse<OperationResponseBody> cluster(@Nullable List<String> status, @Nullable Object tag,
			@Nullable Boolean coordinates, @Nullable String name) {
		// If the parameter were a list, Spring would split a single value at its commas.
		Stream<?> values = (tag instanceof List<?> list) ? list.stream() : Stream.ofNullable(tag);
		List<String> tags = values.map(String::valueOf).toList();
		return EndpointOperations.okOrNotFound(
				() -> (name != null) ? this.endpoint.member(name) : this.endpoint.cluster(status, tags, coordinates));
	}

	/**
	 * Removes a failed or left member whose name may contain any characters.
	 * @param name its name
	 * @param prune {@code false} to keep it listed as left
	 * @return the same as for a name in the path
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> removeNamed(String name, @Nullable Boolean prune) {
		return remove(prune, name);
	}

	/**
	 * Removes a failed or left member.
	 * @param prune {@code false} to keep it listed as left
	 * @param name its name, in parts if it contains slashes
	 * @return 204 if it was removed, 404 if it is not known, 409 if it is present, 504 if
	 * the removal could not be gossiped in time
	 */
	@DeleteOperation
	public WebEndpointResponse<OperationResponseBody> remove(@Nullable Boolean prune,
			@Selector(match = Match.ALL_REMAINING) String... name) {
		try {
			return switch (this.endpoint.remove(prune, name)) {
				case REMOVED -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
				case UNKNOWN -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
				case REFUSED ->
					errorResponse("Only another member that has failed or left can be removed.", STATUS_CONFLICT);
			};
		}
		catch (IllegalStateException ex) {
			if (NestedExceptionUtils.getRootCause(ex) instanceof TimeoutException) {
				return errorResponse("The removal could not be gossiped in time.", STATUS_GATEWAY_TIMEOUT);
			}
			throw ex;
		}
	}

	/**
	 * Joins the cluster through known addresses.
	 * @param addresses the addresses, in the format of {@code membership.join}
	 * @param replay whether to receive user events from before the join
	 * @return 200 with the number of members reached, even if it is zero
	 */
	@WriteOperation
	@RegisterReflectionForBinding(JoinDescriptor.class)
	public WebEndpointResponse<OperationResponseBody> join(List<String> addresses, @Nullable Boolean replay) {
		return EndpointOperations.okOrBadRequest(() -> {
			if (addresses.isEmpty()) {
				throw new BadRequestException("At least one address to join is required.", List.of());
			}
			if (addresses.size() > MAX_JOIN_ADDRESSES) {
				throw new BadRequestException(
						"Join at most " + MAX_JOIN_ADDRESSES + " addresses at a time, not " + addresses.size() + ".",
						List.of());
			}
			Cluster cluster = requireSerfCluster();
			// An unresponsive address is reported only after its DNS lookup and the TCP
			// timeout, so wait longer than that.
			Duration timeout = cluster.config().memberlist().transport().tcpTimeout().plusMinutes(1);
			JoinResult result = EndpointOperations.await(cluster.join(addresses, !Boolean.TRUE.equals(replay)), timeout,
					"The addresses could not be joined");
			return new JoinDescriptor(result.reached(), result.failures());
		});
	}

	/**
	 * Sends a user event or a query. The actuator has no literal path segments, so one
	 * operation serves both.
	 * @param kind {@code events} or {@code queries}
	 * @param name name of the event or query
	 * @param payload its payload as text
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @param nodes names of the members that should answer the query; {@code null} for
	 * all
	 * @param tags tags that a member must have to answer, each as {@code name=value}
	 * @param ack whether each matching member acknowledges the query
	 * @param relayFactor number of other members that also relay each answer
	 * @param timeout how long answers are accepted, up to a minute; {@code null} for a
	 * time that grows with the cluster
	 * @return 200 once the event has been sent or the query has ended, 400 if the request
	 * is invalid
	 */
	@WriteOperation
	@RegisterReflectionForBinding({ PublishedEventDescriptor.class, QueryResultDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> send(@Selector String kind, String name, @Nullable String payload,
			@Nullable Boolean coalesce, @Nullable List<String> nodes, @Nullable List<String> tags,
			@Nullable Boolean ack, @Nullable Integer relayFactor, @Nullable String timeout) {
		byte[] bytes = ((payload != null) ? payload : "").getBytes(StandardCharsets.UTF_8);
		return EndpointOperations.okOrNotFound(() -> switch (kind) {
			case "events" -> publishEvent(requireName(name), bytes, Boolean.TRUE.equals(coalesce));
			case "queries" -> runQuery(
					QueryRequest.of(requireName(name), bytes)
						.toNodes((nodes != null) ? nodes : List.of())
						.toTags(exactExpressions(TagFilter.parse(tags)))
						.withAck(Boolean.TRUE.equals(ack))
						.withRelayFactor((relayFactor != null) ? relayFactor : 0),
					Objects.requireNonNullElse(EndpointOperations.parseDuration("timeout", timeout),
							requireSerfCluster().defaultQueryTimeout()));
			default -> null;
		});
	}

	private static String requireName(String name) {
		if (name.isBlank()) {
			throw new BadRequestException("The field 'name' must not be blank.", List.of());
		}
		return name;
	}

	private PublishedEventDescriptor publishEvent(String name, byte[] payload, boolean coalesce) {
		EndpointOperations.await(requireSerfCluster().publish(name, payload, coalesce), "The event could not be sent");
		return new PublishedEventDescriptor(name, payload.length);
	}

	private QueryResultDescriptor runQuery(QueryRequest request, Duration timeout) {
		if (request.name().startsWith(DefaultQueryRequest.INTERNAL_PREFIX)) {
			throw new BadRequestException("Names that begin with " + DefaultQueryRequest.INTERNAL_PREFIX
					+ " are reserved for Serf's internal queries.", List.of());
		}
		if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(MAX_QUERY_TIMEOUT) > 0) {
			throw new BadRequestException(
					"The timeout must be positive and at most " + MAX_QUERY_TIMEOUT.toSeconds() + "s.", List.of());
		}
		QueryRequest exact = DefaultClusterTemplate.excludeMembersWithoutTags(request,
				requireSerfCluster().allMembers());
		PendingQuery query = requireSerfCluster().query(exact.withTimeout(timeout), new QueryListener() {
		});
		QueryResult result = EndpointOperations.await(query.result(), MAX_QUERY_TIMEOUT.multipliedBy(2),
				"The query could not be sent");
		return new QueryResultDescriptor(result.acks(), result.answers().stream().map(Answer::of).toList(),
				result.refusals());
	}

	/** Refuses masked tags, because the answers would confirm a guessed value. */
	private Map<String, String> exactExpressions(Map<String, String> tags) {
		if (!this.endpoint.mask(tags).equals(tags) || tags.containsValue(SanitizableData.SANITIZED_VALUE)) {
			throw new BadRequestException("A query cannot select members by a masked tag.", List.of());
		}
		return TagExpressions.exactly(tags);
	}

	private Cluster requireSerfCluster() {
		return this.endpoint.node()
			.cluster()
			.orElseThrow(() -> new BadRequestException("This operation requires membership.protocol=serf.", List.of()));
	}

	private static WebEndpointResponse<OperationResponseBody> errorResponse(String reason, int status) {
		return new WebEndpointResponse<>(new ErrorDescriptor(reason, List.of()), status);
	}

	/**
	 * The result of a join.
	 *
	 * @param reached number of members reached
	 * @param failures reasons of failures, by address
	 */
	public record JoinDescriptor(int reached, Map<String, String> failures) implements OperationResponseBody {
	}

	/**
	 * A user event that was sent.
	 *
	 * @param name name of the event
	 * @param bytes size of its payload
	 */
	public record PublishedEventDescriptor(String name, int bytes) implements OperationResponseBody {
	}

	/**
	 * The replies to a query.
	 *
	 * @param acks names of the members that acknowledged
	 * @param answers the answers
	 * @param refusals why members cannot answer, by their names; untrusted text
	 */
	public record QueryResultDescriptor(List<String> acks, List<Answer> answers,
			Map<String, String> refusals) implements OperationResponseBody {
	}

	/**
	 * The answer of a member.
	 *
	 * @param from its name, untrusted text
	 * @param payload its answer, untrusted text
	 * @param encoding {@code text}, or {@code base64} for an answer that is not UTF-8
	 */
	public record Answer(String from, String payload, String encoding) {

		static Answer of(QueryAnswer answer) {
			PayloadText payload = PayloadText.of(answer.payload());
			return new Answer(answer.from(), payload.text(), payload.encoding());
		}

	}

}
