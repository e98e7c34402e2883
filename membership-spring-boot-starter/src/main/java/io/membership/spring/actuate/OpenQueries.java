package io.membership.spring.actuate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.cluster.Cluster;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.spring.actuate.ClusterQueriesEndpoint.Answer;
import io.membership.spring.actuate.ClusterQueriesEndpoint.AnsweredSoFar;
import org.jspecify.annotations.Nullable;

/** Recent asynchronous queries and their answers. Thread-safe. */
final class OpenQueries {

	private static final int KEPT = 20;

	private final Map<Long, Replies> latest = new LinkedHashMap<>();

	private long lastId;

	/**
	 * Sends a query.
	 * @throws IllegalArgumentException if it is invalid
	 */
	AnsweredSoFar ask(Cluster cluster, QueryRequest request) {
		Replies replies = add();
		Waiting.of(cluster.query(request, replies).sent(), "The query could not be sent");
		return replies.soFar();
	}

	@Nullable AnsweredSoFar find(long id) {
		Replies found;
		synchronized (this) {
			found = this.latest.get(id);
		}
		return (found != null) ? found.soFar() : null;
	}

	private synchronized Replies add() {
		this.lastId++;
		if (this.latest.size() == KEPT) {
			this.latest.remove(this.latest.keySet().iterator().next());
		}
		Replies replies = new Replies(this.lastId);
		this.latest.put(this.lastId, replies);
		return replies;
	}

	/** The replies to one query so far. */
	private static final class Replies implements QueryListener {

		private final long id;

		private final List<String> acks = new ArrayList<>();

		private final List<Answer> answers = new ArrayList<>();

		private final Map<String, String> refusals = new TreeMap<>();

		private boolean open = true;

		Replies(long id) {
			this.id = id;
		}

		@Override
		public synchronized void acknowledged(String from) {
			this.acks.add(from);
		}

		@Override
		public synchronized void answered(QueryAnswer answer) {
			this.answers.add(Answer.of(answer));
		}

		@Override
		public synchronized void refused(String from, String reason) {
			this.refusals.put(from, reason);
		}

		@Override
		public synchronized void closed() {
			this.open = false;
		}

		synchronized AnsweredSoFar soFar() {
			return new AnsweredSoFar(this.id, this.open, List.copyOf(this.acks), List.copyOf(this.answers),
					new TreeMap<>(this.refusals));
		}

	}

}
