package io.membership.spring;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.gossip.Membership;
import io.membership.internal.SafeText;
import io.membership.spring.event.MembershipEvent;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.Payloads;
import io.membership.spring.internal.observation.MessageObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.Assert;

/**
 * The application's view of its cluster: finds the other instances, called
 * <em>members</em>, and sends them messages. Inject this bean wherever you need it:
 *
 * <pre class="code">
 * List&lt;ClusterMember&gt; workers = cluster.members(Map.of("tier", "worker"));
 * Room room = cluster.ask(workers.get(0), "room", "lobby", Room.class);
 * </pre>
 * <p>
 * There are three ways to send a message:
 * <ul>
 * <li>{@link #publish} notifies all members and expects no answer.</li>
 * <li>{@link #query} collects an answer from each member.</li>
 * <li>{@link #ask} calls one member and returns its answer.</li>
 * </ul>
 * A payload or an answer is a byte array, a string, or any object that can be converted
 * to JSON. A payload that is too large causes an {@link IllegalArgumentException} in the
 * calling thread. Messages and tags require a running member that uses the default
 * protocol; otherwise these methods throw an {@link IllegalStateException}.
 * <p>
 * The member list is read from memory, so it is cheap to call on every request. It is
 * eventually consistent: members can briefly disagree after a change. To react to
 * changes, listen for {@link MembershipEvent}.
 * <p>
 * This class is thread-safe. Its futures complete on a few shared threads, so do not
 * block in their callbacks.
 *
 * @since 0.1.0
 */
public final class ClusterTemplate implements AopInfrastructureBean {

	private final LocalNode node;

	private final Payloads payloads;

	private final MessageObserver observer;

	/**
	 * Creates a template, for example for a member of a second cluster.
	 * @param membership the local member
	 * @param payloads converts payloads and answers
	 * @param observer observes the messages; {@link MessageObserver#NONE} for none
	 */
	public ClusterTemplate(Membership membership, Payloads payloads, MessageObserver observer) {
		this.node = new LocalNode(membership);
		this.payloads = payloads;
		this.observer = observer;
	}

	/**
	 * Returns this instance, as the other members see it.
	 * @return the local member
	 * @throws IllegalStateException if the application context has not started it yet
	 */
	public ClusterMember self() {
		String name = this.node.membership().name();
		return member(name).orElseThrow(() -> new IllegalStateException("Member '" + name + "' is not started yet"));
	}

	/**
	 * Returns the members that have joined, including this one and those whose
	 * application is still starting. A member that is shutting down is not among them.
	 * One that is only {@linkplain MemberStatus#SUSPECT suspected} is, because it usually
	 * recovers.
	 * @return an immutable snapshot, sorted by name
	 */
	public List<ClusterMember> members() {
		return members(Map.of());
	}

	/**
	 * Returns the {@linkplain #members() members} that have all of the given tags.
	 * @param tags the required value of each tag, such as
	 * {@code Map.of("tier", "worker")}
	 * @return an immutable snapshot, sorted by name
	 */
	public List<ClusterMember> members(Map<String, String> tags) {
		return allMembers().stream()
			.filter((member) -> member.status().isAliveOrSuspect())
			.filter((member) -> member.tags().entrySet().containsAll(tags.entrySet()))
			.toList();
	}

	/**
	 * Returns all known members, including those that are shutting down and those that
	 * have recently left or failed.
	 * @return an immutable snapshot, sorted by name
	 */
	public List<ClusterMember> allMembers() {
		return this.node.membership().allMembers();
	}

	/**
	 * Looks up a member of any status.
	 * @param name its name
	 * @return the member, or empty if it is unknown
	 */
	public Optional<ClusterMember> member(String name) {
		return this.node.member(name);
	}

	/**
	 * Adds or changes tags of this member, and keeps its other tags. The other members
	 * usually see the change within milliseconds.
	 * @param tags the tags to set
	 * @throws IllegalArgumentException if all tags together exceed 512 bytes
	 */
	public void updateTags(Map<String, String> tags) {
		await(cluster().updateTags(tags));
	}

	/**
	 * Removes tags of this member.
	 * @param names the names of the tags
	 */
	public void removeTags(String... names) {
		await(cluster().updateTags(Map.of(), List.of(names)));
	}

	/**
	 * Sends an event to all members, including this one, where
	 * {@link OnUserEvent @OnUserEvent} methods receive it. Delivery is best effort: a
	 * member receives an event at most once, in any order, and can miss it. Never blocks.
	 * @param name the name of the event
	 * @param payload its payload; {@code null} for none. An event has up to 512 bytes
	 * @return completes when the event leaves the queue, which throttles bursts; fails if
	 * the queue is full, which is also logged
	 */
	public CompletableFuture<@Nullable Void> publish(String name, @Nullable Object payload) {
		byte[] encoded = this.payloads.encode(payload);
		Cluster cluster = cluster();
		CompletableFuture<@Nullable Void> sent = this.observer.publish(name,
				(span) -> cluster.publish(name, encoded, false, span));
		// whether a full queue is known by now depends on timing, so that error stays in
		// the future
		if (sent
			.handle((nothing, failure) -> failure != null
					&& NestedExceptionUtils.getMostSpecificCause(failure) instanceof IllegalArgumentException)
			.getNow(false)) {
			await(sent);
		}
		return sent;
	}

	/**
	 * Collects an answer from each member, including this one. Waits a few seconds at
	 * most, depending on the size of the cluster.
	 * @param <T> the type of the answer
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @return the answers by member name
	 * @see #queryAsync
	 */
	public <T> Map<String, T> query(String name, @Nullable Object payload, Class<T> type) {
		return query(Map.of(), name, payload, type, cluster().defaultQueryTimeout());
	}

	/**
	 * Collects an answer from each member that has the given tags.
	 * @param <T> the type of the answer
	 * @param tags the required value of each tag; empty for all members
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @param timeout how long to wait for a member that does not answer
	 * @return the answers by member name
	 * @see #queryAsync
	 */
	public <T> Map<String, T> query(Map<String, String> tags, String name, @Nullable Object payload, Class<T> type,
			Duration timeout) {
		return await(queryAsync(tags, name, payload, type, timeout));
	}

	/**
	 * Collects an answer from each member that has the given tags, without blocking.
	 * Delivery is best effort, so check which members are missing. A member whose handler
	 * fails, or whose answer cannot be converted, is logged and omitted.
	 * @param <T> the type of the answer
	 * @param tags the required value of each tag; empty for all members
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @param timeout how long to wait for a member that does not answer
	 * @return completes with the answers, sorted by member name, as soon as all members
	 * have replied, or at the timeout. A query has up to 1 KB, and an answer up to 1 MiB
	 */
	public <T> CompletableFuture<Map<String, T>> queryAsync(Map<String, String> tags, String name,
			@Nullable Object payload, Class<T> type, Duration timeout) {
		Payloads.checkAnswerType(type);
		Map<String, T> answers = new TreeMap<>();
		return collect(tags, name, payload, timeout,
				(answer) -> read(answer, type).ifPresent((value) -> answers.put(answer.from(), value)))
			.result()
			.thenApply((result) -> Collections.unmodifiableMap(answers));
	}

	/**
	 * Sends a {@linkplain #queryAsync query}, and returns the answers as they arrive.
	 * @param <T> the type of the answer
	 * @param tags the required value of each tag; empty for all members
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @param timeout how long to wait for a member that does not answer
	 * @return member names with their answers. The stream blocks until the next answer;
	 * close it to stop early
	 */
	public <T> Stream<Map.Entry<String, T>> stream(Map<String, String> tags, String name, @Nullable Object payload,
			Class<T> type, Duration timeout) {
		Payloads.checkAnswerType(type);
		BlockingQueue<Optional<Map.Entry<String, T>>> answers = new LinkedBlockingQueue<>();
		PendingQuery pending = collect(tags, name, payload, timeout, (answer) -> read(answer, type)
			.ifPresent((value) -> answers.add(Optional.of(Map.entry(answer.from(), value)))));
		pending.result().whenComplete((result, failure) -> answers.add(Optional.empty()));
		return Stream.generate(() -> interruptibly(answers::take))
			.takeWhile(Optional::isPresent)
			.map(Optional::orElseThrow)
			.onClose(pending::cancel);
	}

	/**
	 * Calls one member and waits a few seconds at most for its answer.
	 * @param <T> the type of the answer
	 * @param member the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @return the answer, as for {@link #askAsync}
	 * @throws QueryException as for {@link #askAsync}
	 */
	public <T> @Nullable T ask(ClusterMember member, String name, @Nullable Object payload, Class<T> type) {
		return ask(member.name(), name, payload, type, cluster().defaultQueryTimeout());
	}

	/**
	 * Calls one member and waits for its answer.
	 * @param <T> the type of the answer
	 * @param member the name of the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @param timeout how long to wait
	 * @return the answer, as for {@link #askAsync}
	 * @throws QueryException as for {@link #askAsync}
	 */
	public <T> @Nullable T ask(String member, String name, @Nullable Object payload, Class<T> type, Duration timeout) {
		return await(askAsync(member, name, payload, type, timeout));
	}

	/**
	 * Calls one member, which may be this one, without blocking. The call takes one round
	 * trip and involves no other member. The caller gets the answer to its own request or
	 * an exception. Lost packets are retransmitted, but the handler runs at most once.
	 * The payload and the answer can each have up to 1 MiB.
	 * @param <T> the type of the answer
	 * @param member the name of the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @param timeout how long to wait
	 * @return completes with the answer. If the handler returns nothing, that is an empty
	 * string or byte array, and {@code null} for any other type. Fails with an
	 * {@link UnknownMemberException}, a {@link QueryHandlerException} or a
	 * {@link QueryTimeoutException}
	 */
	public <T> CompletableFuture<@Nullable T> askAsync(String member, String name, @Nullable Object payload,
			Class<T> type, Duration timeout) {
		Payloads.checkAnswerType(type);
		QueryRequest request = request(name, payload, timeout).toNodes(List.of(member));
		return send(request, (traced) -> {
			PendingQuery call = cluster().query(traced, new QueryListener() {
			});
			return new Call(call, call.sent(), call.result().handle((result, failure) -> {
				if (result == null || result.answers().isEmpty()) {
					throw noAnswer(member, request, result, failure);
				}
				return result;
			}));
		}).result().<@Nullable T>thenApply((result) -> {
			QueryAnswer answer = result.answers().get(0);
			return (answer.payload().length > 0 || type == String.class || type == byte[].class)
					? read(answer, type).orElse(null) : null;
		});
	}

	private QueryException noAnswer(String member, QueryRequest request, @Nullable QueryResult result,
			@Nullable Throwable failure) {
		String subject = "Member '" + SafeText.of(member) + "' did not answer '" + request.name() + "'";
		if (result != null && !result.refusals().isEmpty()) {
			return new QueryHandlerException(subject + ": " + String.join(", ", result.refusals().values()));
		}
		ClusterMember known = member(member).orElse(null);
		if (known == null || !known.isPresent()) {
			return new UnknownMemberException(
					subject + ": it " + ((known != null) ? "has " + known.status().serfName() : "is unknown"));
		}
		return (failure != null) ? new QueryException(subject + ": the request could not be sent", failure)
				: new QueryTimeoutException(subject + " within " + request.timeout()
						+ ". Its @OnQuery method is slow, or the network is congested");
	}

	private PendingQuery collect(Map<String, String> tags, String name, @Nullable Object payload, Duration timeout,
			Consumer<QueryAnswer> answers) {
		Map<String, String> expressions = new TreeMap<>(tags);
		expressions.replaceAll((tag, value) -> "^" + value.replaceAll("\\p{Punct}", "\\\\$0") + "$");
		AnswerCollector collector = new AnswerCollector(name, members(tags), answers);
		PendingQuery pending = send(request(name, payload, timeout).toTags(expressions),
				(traced) -> cluster().query(traced, collector));
		collector.end(pending);
		return pending;
	}

	private QueryRequest request(String name, @Nullable Object payload, Duration timeout) {
		return QueryRequest.of(name, this.payloads.encode(payload)).withTimeout(timeout);
	}

	private PendingQuery send(QueryRequest request, Function<QueryRequest, PendingQuery> sender) {
		PendingQuery pending = this.observer.query(request.name(),
				(span) -> sender.apply(request.withTraceParent(span)));
		// callers often ignore a future, so an error that is known now must not be left
		// in it
		if (pending.sent().isCompletedExceptionally()) {
			await(pending.sent());
		}
		return pending;
	}

	@SuppressWarnings("unchecked") // Class.cast rejects the wrapper of a primitive type
	private <T> Optional<T> read(QueryAnswer answer, Class<T> type) {
		return Optional.ofNullable((T) this.payloads.decode(answer.payload(), type));
	}

	private Cluster cluster() {
		Assert.state(this.node.memberlist().isRunning(),
				"The member is not running. Send messages after the application context has started and before its beans are destroyed");
		return this.node.cluster()
			.orElseThrow(() -> new IllegalStateException(
					"Tags and messages require Serf's protocol. Remove membership.protocol=memberlist, or use the Memberlist bean"));
	}

	private static <T extends @Nullable Object> T await(CompletableFuture<T> future) {
		return interruptibly(future::get);
	}

	private static <T extends @Nullable Object> T interruptibly(Callable<T> wait) {
		try {
			return wait.call();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while waiting for the cluster");
		}
		catch (Exception ex) {
			if (ex.getCause() instanceof RuntimeException cause) {
				// shows the caller rather than the thread that completed the future
				throw (RuntimeException) cause.fillInStackTrace();
			}
			throw new IllegalStateException(ex);
		}
	}

	/** A query whose result fails without an answer, so that observers see the error. */
	private record Call(PendingQuery query, CompletableFuture<@Nullable Void> sent,
			CompletableFuture<QueryResult> result) implements PendingQuery {

		@Override
		public void cancel() {
			this.query.cancel();
		}

	}

}
