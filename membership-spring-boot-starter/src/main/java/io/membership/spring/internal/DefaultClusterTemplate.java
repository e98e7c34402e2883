package io.membership.spring.internal;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.internal.Refusal;
import io.membership.gossip.Membership;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.SafeText;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.QueryException;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.QueryRejectedException;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.UnknownMemberException;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.util.Assert;

/** Implements the template on the local member. */
public final class DefaultClusterTemplate implements ClusterTemplate, AopInfrastructureBean {

	private static final Duration EVENT_HAND_OFF_TIMEOUT = Duration.ofMillis(200);

	private final LocalNode node;

	private final PayloadConverter payloadConverter;

	private final MessageObserver observer;

	public DefaultClusterTemplate(Membership membership, PayloadConverter payloadConverter, MessageObserver observer) {
		this.node = new LocalNode(membership);
		this.payloadConverter = payloadConverter;
		this.observer = observer;
	}

	@Override
	public ClusterMember self() {
		String name = this.node.membership().name();
		return member(name).orElseThrow(() -> new IllegalStateException("Member '" + name + "' is not started yet"));
	}

	@Override
	public List<ClusterMember> members() {
		return this.node.membership().members();
	}

	@Override
	public List<ClusterMember> allMembers() {
		return this.node.membership().allMembers();
	}

	@Override
	public Optional<ClusterMember> member(String name) {
		return this.node.member(name);
	}

	@Override
	public void updateTags(Map<String, String> tags) {
		await(requireRunningCluster().updateTags(tags));
	}

	@Override
	public void removeTags(String... names) {
		try {
			InternalCluster cluster = requireRunningCluster();
			boolean changes = Stream.of(names).anyMatch(cluster.tags()::containsKey);
			await(cluster.updateTags(Map.of(), List.of(names)));
			if (changes) {
				awaitEventHandOff();
			}
		}
		catch (IllegalStateException ex) {
			// Spring Boot calls readiness listeners as a context closes, and an exception
			// would keep it open. Check afterward, because the member can stop during the
			// call.
			if (!isLeavingOrStopped()) {
				throw ex;
			}
		}
	}

	/**
	 * Lets the listeners take the update, which a context that closes next would discard
	 * with a warning. The wait is limited, because the caller can be a listener itself.
	 */
	private void awaitEventHandOff() {
		MailboxMetrics listeners = this.node.memberlist().metrics().listenerMetrics();
		long deadline = System.nanoTime() + EVENT_HAND_OFF_TIMEOUT.toNanos();
		while (listeners.depth() > 0 && System.nanoTime() - deadline < 0) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
		}
	}

	private boolean isLeavingOrStopped() {
		return switch (this.node.cluster().map(InternalCluster::state).orElse(LifecycleState.NEW)) {
			case NEW -> false;
			case ALIVE, NAME_LOST ->
				!this.node.memberlist().isRunning() || !this.node.memberlist().localMember().status().isPresent();
			case LEAVING, LEFT, SHUTDOWN -> true;
		};
	}

	@Override
	public CompletableFuture<@Nullable Void> publish(String name, @Nullable Object payload) {
		byte[] encoded = this.payloadConverter.encode(payload);
		InternalCluster cluster = requireRunningCluster();
		CompletableFuture<@Nullable Void> sent = this.observer.observePublish(name,
				(span) -> cluster.publish(name, encoded, false, span));
		// Callers often ignore the future, so throw if the event is invalid or the member
		// is no longer active. A full queue is reported only through the future, because
		// it depends on timing whether that failure is known yet.
		if (sent
			.handle((nothing,
					failure) -> failure != null && (!cluster.isActive()
							|| NestedExceptionUtils.getMostSpecificCause(failure) instanceof IllegalArgumentException))
			.getNow(false)) {
			await(sent);
		}
		return sent;
	}

	@Override
	public QuerySpec query(String name) {
		return new RequestSpec(this, List.of(), name, Map.of(), null, null);
	}

	@Override
	public AskSpec ask(String member, String name) {
		return new RequestSpec(this, List.of(member), name, Map.of(), null, null);
	}

	private <T> CompletableFuture<@Nullable T> askMember(QueryRequest request, Type type) {
		return sendObservedQuery(request, (traced) -> {
			AtomicReference<@Nullable Refusal> refusal = new AtomicReference<>();
			PendingQuery call = requireRunningCluster().query(traced, (Refusal.Listener) refusal::set);
			return new PendingAsk(call, call.result().handle((result, failure) -> {
				if (result == null || result.answers().isEmpty()) {
					throw noAnswerException(request.nodes().get(0), request, refusal.get(), failure);
				}
				return result;
			}));
		}).result().<@Nullable T>thenApply((result) -> {
			byte[] answer = result.answers().get(0).payload();
			try {
				return (answer.length > 0 || PayloadConverter.acceptsEmptyPayload(type)) ? decodeAnswer(answer, type)
						: null;
			}
			catch (IllegalArgumentException ex) {
				throw new QueryException("The answer of member '" + SafeText.of(request.nodes().get(0)) + "' to '"
						+ request.name() + "' cannot be converted to " + type.getTypeName(), ex);
			}
		});
	}

	private QueryException noAnswerException(String member, QueryRequest request, @Nullable Refusal refusal,
			@Nullable Throwable failure) {
		String subject = "Member '" + SafeText.of(member) + "' did not answer '" + request.name() + "'";
		if (refusal != null && !refusal.reason().isEmpty()) {
			String message = subject + ": " + refusal.reason();
			String thrown = refusal.exceptionClassName();
			return refusal.notRun() ? new QueryRejectedException(message)
					: new QueryHandlerException(message, thrown.isEmpty() ? null : thrown);
		}
		if (!this.node.memberlist().isRunning()) {
			return new QueryException(subject + " before this member stopped", failure);
		}
		ClusterMember known = member(member).orElse(null);
		if (known == null || !known.isPresent()) {
			return new UnknownMemberException(
					subject + ": it " + ((known != null) ? "has " + known.status().serfName() : "is unknown"));
		}
		return (failure != null) ? new QueryException(subject + ": the request could not be sent", failure)
				: new QueryTimeoutException(subject + " within " + request.timeout()
						+ ". The member is frozen or still starting, its @OnQuery method is slow, "
						+ "or the network is congested");
	}

	private <T> PendingQuery collectAnswers(Map<String, String> tags, QueryRequest request, Type type,
			BiConsumer<String, T> answers) {
		AnswerCollector collector = new AnswerCollector(request.name(),
				(answer) -> Optional.<T>ofNullable(decodeAnswer(answer.payload(), type))
					.ifPresent((value) -> answers.accept(answer.from(), value)));
		// A draining member is not in members(), but it still answers.
		Set<String> awaitedMembers = allMembers().stream()
			.filter((member) -> member.isPresent() && member.tags().entrySet().containsAll(tags.entrySet()))
			.map(ClusterMember::name)
			.collect(Collectors.toSet());
		return sendObservedQuery(excludeMembersWithoutTags(request.toTags(TagExpressions.exactly(tags)), allMembers()),
				(traced) -> requireRunningCluster().query(traced, collector, awaitedMembers));
	}

	/**
	 * Keeps an exact filter for an empty value from selecting members without the tag.
	 * Serf's filters cannot tell the two apart, so the query names its recipients.
	 */
	public static QueryRequest excludeMembersWithoutTags(QueryRequest request, List<ClusterMember> members) {
		List<String> empty = request.tags()
			.keySet()
			.stream()
			.filter((tag) -> "^$".equals(request.tags().get(tag)))
			.toList();
		Map<Boolean, List<String>> namesByHavingTags = members.stream()
			.filter((member) -> member.isPresent()
					&& (request.nodes().isEmpty() || request.nodes().contains(member.name())))
			.collect(Collectors.partitioningBy((member) -> member.tags().keySet().containsAll(empty),
					Collectors.mapping(ClusterMember::name, Collectors.toList())));
		if (namesByHavingTags.getOrDefault(false, List.of()).isEmpty()) {
			return request;
		}
		// No member has an empty name. Without it, no names would select everyone, and
		// one name would make it a call.
		return request
			.toNodes(Stream.concat(Stream.of(""), namesByHavingTags.getOrDefault(true, List.of()).stream()).toList());
	}

	private PendingQuery sendObservedQuery(QueryRequest request, Function<QueryRequest, PendingQuery> sender) {
		PendingQuery pending = this.observer.observeQuery(request.name(),
				(span) -> sender.apply(request.withTraceParent(span)));
		// Callers often ignore the future, so throw if sending has already failed. A
		// rejection due to overload is reported only through the future. Check the
		// result first, because sent() costs a thread hand-off while it is incomplete.
		if (pending.result().isCompletedExceptionally() && pending.sent()
			.handle((nothing, failure) -> failure != null && !(failure instanceof RejectedExecutionException))
			.getNow(false)) {
			await(pending.sent());
		}
		return pending;
	}

	// The cast is safe, because the type comes from a ParameterizedTypeReference<T>.
	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	private <T> @Nullable T decodeAnswer(byte[] answer, Type type) {
		return (T) this.payloadConverter.decode(answer, type);
	}

	private InternalCluster requireRunningCluster() {
		if (!this.node.memberlist().isRunning()
				&& this.node.cluster().filter((cluster) -> cluster.state() != LifecycleState.NEW).isPresent()) {
			CompletableFuture<Throwable> failure = this.node.memberlist().runtime().failure().toCompletableFuture();
			if (failure.isDone()) {
				throw new IllegalStateException(
						"The member has stopped after an unexpected error. Restart the application", failure.join());
			}
		}
		Assert.state(this.node.memberlist().isRunning(),
				"The member is not running. Send messages after the application context has started and before its beans are destroyed");
		return this.node.cluster()
			.orElseThrow(() -> new IllegalStateException(
					"Tags and messages require Serf's protocol. Remove membership.protocol=memberlist, or use the Memberlist bean"));
	}

	private static <T extends @Nullable Object> T await(CompletableFuture<T> future) {
		return callBlocking(future::get);
	}

	private static <T extends @Nullable Object> T callBlocking(Callable<T> wait) {
		try {
			return wait.call();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while waiting for the cluster");
		}
		catch (Exception ex) {
			if (ex.getCause() instanceof RuntimeException cause) {
				// Make the stack trace show the caller rather than the thread that
				// completed the future.
				throw (RuntimeException) cause.fillInStackTrace();
			}
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * A call to one member. Unlike a plain query, its result fails if there is no answer,
	 * so that the observation records the error.
	 */
	private record PendingAsk(PendingQuery query, CompletableFuture<QueryResult> result) implements PendingQuery {

		@Override
		public CompletableFuture<@Nullable Void> sent() {
			return this.query.sent();
		}

		@Override
		public void cancel() {
			this.query.cancel();
		}

	}

	/** A call to one member if it has a target, and otherwise a query to all. */
	private record RequestSpec(DefaultClusterTemplate template, List<String> targetMembers, String name,
			Map<String, String> tags, @Nullable Object payload,
			@Nullable Duration timeout) implements AskSpec, QuerySpec {

		@Override
		public RequestSpec tags(Map<String, String> tags) {
			Map<String, String> all = new TreeMap<>(this.tags);
			all.putAll(tags);
			return new RequestSpec(this.template, this.targetMembers, this.name, Map.copyOf(all), this.payload,
					this.timeout);
		}

		@Override
		public RequestSpec payload(@Nullable Object payload) {
			return new RequestSpec(this.template, this.targetMembers, this.name, this.tags, payload, this.timeout);
		}

		@Override
		public RequestSpec timeout(Duration timeout) {
			Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0,
					() -> "The timeout must be positive, but is " + timeout);
			return new RequestSpec(this.template, this.targetMembers, this.name, this.tags, this.payload, timeout);
		}

		@Override
		public <T> @Nullable T answer(ParameterizedTypeReference<T> reference) {
			return await(answerAsync(reference));
		}

		@Override
		public <T> CompletableFuture<@Nullable T> answerAsync(ParameterizedTypeReference<T> reference) {
			return this.template.askMember(buildRequest().toNodes(this.targetMembers),
					PayloadConverter.validateAnswerType(reference));
		}

		@Override
		public <T> Map<String, T> answers(ParameterizedTypeReference<T> reference) {
			return await(answersAsync(reference));
		}

		@Override
		public <T> CompletableFuture<Map<String, T>> answersAsync(ParameterizedTypeReference<T> reference) {
			Type type = PayloadConverter.validateAnswerType(reference);
			Map<String, T> answers = new TreeMap<>();
			return resultOf(this.template.<T>collectAnswers(this.tags, buildRequest(), type, answers::put))
				.thenApply((result) -> Collections.unmodifiableMap(answers));
		}

		private CompletableFuture<QueryResult> resultOf(PendingQuery query) {
			return query.result()
				.exceptionallyCompose((failure) -> CompletableFuture.failedFuture(
						(Futures.unwrapCompletionException(failure) instanceof RejectedExecutionException rejection)
								? new QueryException(
										"The query '" + this.name + "' was not sent: " + rejection.getMessage(),
										rejection)
								: failure));
		}

		@Override
		public <T> Stream<Map.Entry<String, T>> stream(ParameterizedTypeReference<T> reference) {
			Type type = PayloadConverter.validateAnswerType(reference);
			BlockingQueue<Optional<Map.Entry<String, T>>> answers = new LinkedBlockingQueue<>();
			PendingQuery pending = this.template.<T>collectAnswers(this.tags, buildRequest(), type,
					(from, value) -> answers.add(Optional.of(Map.entry(from, value))));
			CompletableFuture<QueryResult> end = resultOf(pending);
			if (end.isCompletedExceptionally()) {
				await(end);
			}
			end.whenComplete((result, failure) -> answers.add(Optional.empty()));
			return Stream.generate(() -> takeAnswer(answers))
				.takeWhile(Optional::isPresent)
				.map(Optional::orElseThrow)
				.onClose(pending::cancel);
		}

		/**
		 * Waits for the next answer, or for the empty marker that ends the query. The
		 * marker is put back, or the other threads of a parallel stream would wait
		 * forever.
		 */
		private static <A> Optional<A> takeAnswer(BlockingQueue<Optional<A>> answers) {
			Optional<A> next = callBlocking(answers::take);
			if (next.isEmpty()) {
				answers.add(next);
			}
			return next;
		}

		private QueryRequest buildRequest() {
			return QueryRequest.of(this.name, this.template.payloadConverter.encode(this.payload))
				.withTimeout((this.timeout != null) ? this.timeout
						: this.template.requireRunningCluster().defaultQueryTimeout());
		}

	}

}
