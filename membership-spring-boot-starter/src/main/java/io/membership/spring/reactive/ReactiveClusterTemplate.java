package io.membership.spring.reactive;

import java.time.Duration;
import java.util.concurrent.CompletionException;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.spring.ClusterTemplate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Sends queries like {@link ClusterTemplate}, and returns the answers as a {@link Flux}.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public final class ReactiveClusterTemplate implements AopInfrastructureBean {

	private final ClusterTemplate template;

	/**
	 * Creates a template.
	 * @param template sends the queries
	 */
	public ReactiveClusterTemplate(ClusterTemplate template) {
		this.template = template;
	}

	/**
	 * Sends a query to the whole cluster, including this member.
	 * @param name name of the query
	 * @param payload its payload, {@code null} for none
	 * @param timeout how long answers are accepted
	 * @return as {@link #query(QueryRequest)}
	 */
	public Flux<QueryAnswer> query(String name, @Nullable Object payload, Duration timeout) {
		return query(this.template.request(name, payload, timeout));
	}

	/**
	 * Sends a query to the members that the request selects, at each subscription.
	 * @param request the query and its filters
	 * @return the answers as they arrive; completes at the deadline, and fails if the
	 * query is not sent. A canceled subscription ends the query
	 */
	public Flux<QueryAnswer> query(QueryRequest request) {
		return Flux.create((sink) -> subscribe(request, sink));
	}

	private void subscribe(QueryRequest request, FluxSink<QueryAnswer> sink) {
		PendingQuery pending = this.template.query(request, new QueryListener() {

			@Override
			public void answered(QueryAnswer answer) {
				sink.next(answer);
			}

		});
		sink.onDispose(pending::cancel);
		pending.result().whenComplete((result, failure) -> {
			if (failure != null) {
				Throwable cause = failure.getCause();
				sink.error((failure instanceof CompletionException && cause != null) ? cause : failure);
			}
			else {
				sink.complete();
			}
		});
	}

}
