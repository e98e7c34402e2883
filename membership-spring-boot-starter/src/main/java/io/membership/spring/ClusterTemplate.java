package io.membership.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.gossip.Membership;
import io.membership.internal.spi.MemberDetails;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.internal.DefaultClusterTemplate;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * The application's view of its cluster: finds the other instances, called
 * <em>members</em>, and sends them messages. Inject this bean wherever you need it:
 *
 * <pre class="code">
 * List&lt;ClusterMember&gt; workers = cluster.members(Map.of("tier", "worker"));
 * Room room = cluster.ask(workers.get(0), "room", "lobby", Room.class);
 * List&lt;Room&gt; rooms = cluster.ask(workers.get(0), "rooms")
 *     .timeout(Duration.ofSeconds(2))
 *     .answer(new ParameterizedTypeReference&lt;List&lt;Room&gt;&gt;() {});
 * </pre>
 * <p>
 * There are three ways to send a message:
 * <ul>
 * <li>{@link #publish} notifies all members and expects no answer.</li>
 * <li>{@link #query} collects an answer from each member.</li>
 * <li>{@link #ask} calls one member and returns its answer.</li>
 * </ul>
 * A payload or an answer is a byte array, a string, or any object that can be converted
 * to JSON. A payload that is too large or cannot be converted causes an
 * {@link IllegalArgumentException} in the calling thread. Messages and tags require a
 * running member that uses the default protocol; otherwise these methods throw an
 * {@link IllegalStateException}.
 * <p>
 * The member list is read from memory, so it is cheap to call on every request. It is
 * eventually consistent: members can briefly disagree after a change. To react to
 * changes, listen for {@link MemberEvent}.
 * <p>
 * The template is thread-safe. A callback of one of its futures may block: it then holds
 * a thread, but delays no other call.
 *
 * @since 0.1.0
 */
public interface ClusterTemplate {

	/**
	 * Creates a template for a member of a second cluster. Its messages are not observed.
	 * @param membership the local member
	 * @param codec converts payloads and answers
	 * @return the template
	 */
	static ClusterTemplate create(Membership membership, PayloadCodec codec) {
		return new DefaultClusterTemplate(membership, new PayloadConverter(codec), MessageObserver.NONE);
	}

	/**
	 * Returns this instance, as the other members see it.
	 * @return the local member
	 * @throws IllegalStateException if the application context has not started it yet
	 */
	ClusterMember self();

	/**
	 * Returns the members that have joined, including this one and those whose
	 * application is still starting. A member that is shutting down is not among them.
	 * One that is only {@linkplain MemberStatus#SUSPECT suspected} is, because it usually
	 * recovers.
	 * <p>
	 * This member starts after the application's beans have been created, so the list is
	 * empty in a constructor or a {@code @PostConstruct} method.
	 * @return an immutable snapshot, sorted by name
	 */
	List<ClusterMember> members();

	/**
	 * Returns the {@linkplain #members() members} that have all of the given tags.
	 * @param tags the required value of each tag, such as
	 * {@code Map.of("tier", "worker")}
	 * @return an immutable snapshot, sorted by name
	 */
	default List<ClusterMember> members(Map<String, String> tags) {
		Predicate<Map<String, String>> matches = MemberDetails.tagsIncluding(tags);
		return members().stream().filter((member) -> matches.test(member.tags())).toList();
	}

	/**
	 * Returns all known members, including those that are shutting down and those that
	 * have recently left or failed.
	 * @return an immutable snapshot, sorted by name; empty while beans are created
	 */
	List<ClusterMember> allMembers();

	/**
	 * Looks up a member of any status.
	 * @param name its name
	 * @return the member, or empty if it is unknown
	 */
	Optional<ClusterMember> member(String name);

	/**
	 * Adds or changes tags of this member, and keeps its other tags. The other members
	 * usually see the change within milliseconds.
	 * @param tags the tags to set
	 * @throws IllegalArgumentException if all tags together exceed 512 bytes
	 * @throws IllegalStateException if this member is not running, as while beans are
	 * created, or has lost a name conflict
	 */
	void updateTags(Map<String, String> tags);

	/**
	 * Removes tags of this member, and waits up to 200 milliseconds for its listeners to
	 * receive all pending events. Does nothing if the member has left the cluster or
	 * stopped, so it is safe to call during shutdown.
	 * @param names the names of the tags
	 */
	void removeTags(String... names);

	/**
	 * Sends an event to all members, including this one, where
	 * {@link OnUserEvent @OnUserEvent} methods receive it. Delivery is best effort: a
	 * member receives an event at most once, in any order, and can miss it. Never blocks.
	 * @param name the name of the event
	 * @param payload its payload; {@code null} for none. An event has up to 512 bytes
	 * @return completes when the event leaves the queue, which throttles bursts; fails if
	 * the queue is full, which is also logged
	 * @throws IllegalStateException if this member is not running, has begun to leave, or
	 * has lost a name conflict
	 */
	CompletableFuture<@Nullable Void> publish(String name, @Nullable Object payload);

	/**
	 * Collects an answer from each member, including this one. Waits up to the default
	 * timeout, which grows with the size of the cluster.
	 * @param <T> the type of the answer
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @return the answers by member name
	 * @see QuerySpec
	 */
	default <T> Map<String, T> query(String name, @Nullable Object payload, Class<T> type) {
		return query(name).payload(payload).answers(type);
	}

	/**
	 * Prepares a query with tags, a timeout, a generic answer type, or without blocking.
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @return the query, which is not sent yet
	 */
	QuerySpec query(String name);

	/**
	 * Calls one member and waits up to the default timeout for its answer.
	 * @param <T> the type of the answer
	 * @param member the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @param payload the method's argument; {@code null} for none
	 * @param type the type of the answer
	 * @return the answer, as described for {@link AskSpec}
	 * @throws QueryException as described for {@link AskSpec}
	 */
	default <T> @Nullable T ask(ClusterMember member, String name, @Nullable Object payload, Class<T> type) {
		return ask(member, name).payload(payload).answer(type);
	}

	/**
	 * Prepares a call with a timeout, a generic answer type, or without blocking.
	 * @param member the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @return the call, which is not sent yet
	 */
	default AskSpec ask(ClusterMember member, String name) {
		return ask(member.name(), name);
	}

	/**
	 * Prepares a call to the member with the given name.
	 * @param member the name of the member to ask
	 * @param name selects the {@link OnQuery @OnQuery} method
	 * @return the call, which is not sent yet
	 */
	AskSpec ask(String member, String name);

	/**
	 * A call to one member, which may be this one. Immutable, so it can be kept and sent
	 * repeatedly.
	 * <p>
	 * The call takes one round trip and involves no other member. Lost packets are
	 * retransmitted, but the handler runs at most once. The payload and the answer can
	 * each have up to 1 MiB; for more, use a state channel of
	 * {@code membership-channels}.
	 * <p>
	 * The caller gets the answer to its own request, or a {@link QueryException}: usually
	 * an {@link UnknownMemberException}, a {@link QueryHandlerException} or a
	 * {@link QueryTimeoutException}. Only a {@link QueryRejectedException} means that the
	 * handler certainly did not run. If the handler returns nothing, the answer is an
	 * empty string, byte array or {@link Optional}, and {@code null} for any other type.
	 */
	interface AskSpec {

		/**
		 * Sets the argument of the handler method.
		 * @param payload the argument; {@code null}, the default, for none
		 * @return a copy with that payload
		 */
		AskSpec payload(@Nullable Object payload);

		/**
		 * Sets how long to wait for a member that does not answer.
		 * @param timeout the timeout, which is capped at a day; by default a few seconds,
		 * depending on the size of the cluster
		 * @return a copy with that timeout
		 * @throws IllegalArgumentException if the timeout is not positive
		 */
		AskSpec timeout(Duration timeout);

		/**
		 * Sends the call and waits for the answer.
		 * @param <T> the type of the answer
		 * @param type the type of the answer
		 * @return the answer
		 * @throws QueryException if there is no answer
		 */
		default <T> @Nullable T answer(Class<T> type) {
			return answer(ParameterizedTypeReference.<T>forType(type));
		}

		/**
		 * Sends the call and waits for the answer.
		 * @param <T> the type of the answer
		 * @param type a generic type, such as {@code List<Room>}
		 * @return the answer
		 * @throws QueryException if there is no answer
		 */
		<T> @Nullable T answer(ParameterizedTypeReference<T> type);

		/**
		 * Sends the call without blocking.
		 * @param <T> the type of the answer
		 * @param type the type of the answer
		 * @return completes with the answer, or fails with a {@link QueryException}
		 */
		default <T> CompletableFuture<@Nullable T> answerAsync(Class<T> type) {
			return answerAsync(ParameterizedTypeReference.<T>forType(type));
		}

		/**
		 * Sends the call without blocking.
		 * @param <T> the type of the answer
		 * @param type a generic type, such as {@code List<Room>}
		 * @return completes with the answer, or fails with a {@link QueryException}
		 */
		<T> CompletableFuture<@Nullable T> answerAsync(ParameterizedTypeReference<T> type);

	}

	/**
	 * A query to all members, including this one. Immutable, so it can be kept and sent
	 * repeatedly.
	 * <p>
	 * The query waits for every {@linkplain ClusterMember#isPresent() present} member
	 * that it selects, including one that is shutting down. It ends as soon as each has
	 * replied, has failed, or has been gone for a second after leaving, or at the
	 * timeout. Delivery is best effort, so check which members are missing. A member
	 * whose handler fails, or whose answer cannot be converted, is logged and omitted. A
	 * query has up to 1 KB, and an answer up to 1 MiB. In a burst, a query can wait for
	 * earlier ones before its timeout starts, and the excess fails immediately with a
	 * {@link QueryException}.
	 */
	interface QuerySpec {

		/**
		 * Restricts the query to the members that have all of the given tags. They are
		 * added to the tags of earlier calls; for the same name, the new value replaces
		 * the earlier one.
		 * @param tags the required value of each tag
		 * @return a copy with those tags
		 */
		QuerySpec tags(Map<String, String> tags);

		/**
		 * Sets the argument of the handler method.
		 * @param payload the argument; {@code null}, the default, for none
		 * @return a copy with that payload
		 */
		QuerySpec payload(@Nullable Object payload);

		/**
		 * Sets how long to wait for a member that does not answer.
		 * @param timeout the timeout, which is capped at a day; by default a few seconds,
		 * depending on the size of the cluster
		 * @return a copy with that timeout
		 * @throws IllegalArgumentException if the timeout is not positive
		 */
		QuerySpec timeout(Duration timeout);

		/**
		 * Sends the query and waits until it ends.
		 * @param <T> the type of the answer
		 * @param type the type of the answer
		 * @return the answers, sorted by member name
		 */
		default <T> Map<String, T> answers(Class<T> type) {
			return answers(ParameterizedTypeReference.<T>forType(type));
		}

		/**
		 * Sends the query and waits until it ends.
		 * @param <T> the type of the answer
		 * @param type a generic type, such as {@code List<Room>}
		 * @return the answers, sorted by member name
		 */
		<T> Map<String, T> answers(ParameterizedTypeReference<T> type);

		/**
		 * Sends the query without blocking.
		 * @param <T> the type of the answer
		 * @param type the type of the answer
		 * @return completes with the answers, sorted by member name
		 */
		default <T> CompletableFuture<Map<String, T>> answersAsync(Class<T> type) {
			return answersAsync(ParameterizedTypeReference.<T>forType(type));
		}

		/**
		 * Sends the query without blocking.
		 * @param <T> the type of the answer
		 * @param type a generic type, such as {@code List<Room>}
		 * @return completes with the answers, sorted by member name
		 */
		<T> CompletableFuture<Map<String, T>> answersAsync(ParameterizedTypeReference<T> type);

		/**
		 * Sends the query and returns the answers as they arrive.
		 * @param <T> the type of the answer
		 * @param type the type of the answer
		 * @return member names with their answers. The stream blocks until the next
		 * answer; close it to stop early
		 */
		default <T> Stream<Map.Entry<String, T>> stream(Class<T> type) {
			return stream(ParameterizedTypeReference.<T>forType(type));
		}

		/**
		 * Sends the query and returns the answers as they arrive.
		 * @param <T> the type of the answer
		 * @param type a generic type, such as {@code List<Room>}
		 * @return member names with their answers. The stream blocks until the next
		 * answer; close it to stop early
		 */
		<T> Stream<Map.Entry<String, T>> stream(ParameterizedTypeReference<T> type);

	}

}
