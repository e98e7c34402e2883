package io.membership.spring.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.cluster.Cluster;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint that sends queries. Not accessible unless {@code
 * management.endpoint.clusterqueries.access} is {@code unrestricted}.
 *
 * @since 0.1.0
 */
@WebEndpoint(id = "clusterqueries", defaultAccess = Access.NONE)
public final class ClusterQueriesEndpoint implements AopInfrastructureBean {

	/** Maximum time for which a request may hold a thread. */
	private static final Duration LONGEST = Duration.ofSeconds(60);

	private final Cluster cluster;

	private final OpenQueries open = new OpenQueries();

	/**
	 * Creates the endpoint.
	 * @param cluster the local member
	 */
	public ClusterQueriesEndpoint(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Sends a query, and waits for the answers until the deadline.
	 * @param name name of the query; names that begin with {@code _serf_} are refused
	 * @param payload its payload, as text
	 * @param nodes names of the members that should answer, comma-separated in a body;
	 * {@code null} for all
	 * @param tags tags that a member must have to answer, each as {@code
	 * name=expression}, comma-separated in a body
	 * @param ack whether each matching member acknowledges
	 * @param relayFactor number of other members that also relay each answer
	 * @param timeout how long answers are accepted, up to a minute; {@code null} for a
	 * time that grows with the cluster
	 * @param wait whether to wait for the deadline and return all answers; {@code null}
	 * means true. Otherwise, poll {@link #answers}
	 * @return 200 with the answers, 400 if the query cannot be sent
	 */
	@WriteOperation
	@RegisterReflectionForBinding({ Answered.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> query(String name, @Nullable String payload,
			@Nullable List<String> nodes, @Nullable List<String> tags, @Nullable Boolean ack,
			@Nullable Integer relayFactor, @Nullable Duration timeout, @Nullable Boolean wait) {
		return Answers.orBadRequest(() -> {
			if (name.startsWith(QueryRequest.INTERNAL_PREFIX)) {
				throw new BadRequestException(
						"Names that begin with " + QueryRequest.INTERNAL_PREFIX + " are Serf's own.", List.of());
			}
			Duration limit = (timeout != null) ? timeout : this.cluster.defaultQueryTimeout();
			if (limit.isNegative() || limit.isZero() || limit.compareTo(LONGEST) > 0) {
				throw new BadRequestException("The timeout must be positive and at most " + LONGEST.toSeconds() + "s.",
						List.of());
			}
			QueryRequest request = QueryRequest
				.of(name, ((payload != null) ? payload : "").getBytes(StandardCharsets.UTF_8))
				.toNodes((nodes != null) ? nodes : List.of())
				.toTags(TagFilter.parse(tags))
				.withAck(Boolean.TRUE.equals(ack))
				.withRelayFactor((relayFactor != null) ? relayFactor : 0)
				.withTimeout(limit);
			return Boolean.FALSE.equals(wait) ? this.open.ask(this.cluster, request)
					: Answered.of(this.cluster.query(request, new QueryListener() {
					}).result().join());
		});
	}

	/**
	 * Returns the answers to a recent query that have arrived so far.
	 * @param id identifies the query, as in the response to it
	 * @return 200 with the answers, 404 if there is no such query among the latest ones
	 */
	@ReadOperation
	@RegisterReflectionForBinding(AnsweredSoFar.class)
	public WebEndpointResponse<OperationResponseBody> answers(@Selector long id) {
		return Answers.orNotFound(() -> this.open.find(id));
	}

	/**
	 * The replies to a query.
	 *
	 * @param acks names of the members that acknowledged
	 * @param answers the answers
	 * @param refusals why members cannot answer, by their names; untrusted text
	 */
	public record Answered(List<String> acks, List<Answer> answers,
			Map<String, String> refusals) implements OperationResponseBody {

		static Answered of(QueryResult result) {
			return new Answered(result.acks(), result.answers().stream().map(Answer::of).toList(), result.refusals());
		}

	}

	/**
	 * The replies to a query that may not be complete.
	 *
	 * @param id identifies the query
	 * @param open whether more answers can arrive
	 * @param acks names of the members that acknowledged
	 * @param answers the answers
	 * @param refusals why members cannot answer, by their names; untrusted text
	 */
	public record AnsweredSoFar(long id, boolean open, List<String> acks, List<Answer> answers,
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
