package io.membership.coordination;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.Membership;
import io.membership.Subscription;
import io.membership.runtime.Mailbox;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Derives coordination state from one member's view of the cluster: whether there is a
 * {@link Quorum}, whether the cluster has split, and which members are the
 * {@link Owners}. Polls once per second on the member's event loop. Works with either
 * protocol. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Coordination {

	/** The polling interval. */
	static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final int WAITING_EVENTS = 1000;

	private final Membership membership;

	private final QuorumConfig config;

	private final Subscribers<CoordinationEvent> subscribers;

	private final Quorum quorum = new Quorum(this::status);

	private final WatchedKeys watched = new WatchedKeys();

	private final Owners owners;

	/** The keys for which this member is a candidate. */
	private final Set<String> offered = ConcurrentHashMap.newKeySet();

	private volatile @Nullable Poller poller;

	private Coordination(Membership membership, QuorumConfig config) {
		config.check();
		this.membership = membership;
		this.config = config;
		this.owners = new Owners(membership, this.quorum, this.watched, Map.of());
		this.subscribers = new Subscribers<>(Mailbox.Limits.of(WAITING_EVENTS), new LatestState(), new MailboxMetrics(),
				(work) -> membership.runtime().blocking().execute(work), () -> membership.runtime().nanoTime());
	}

	/**
	 * Creates the coordination for a member.
	 * @param membership the member
	 * @param config when the member has a quorum
	 * @return the coordination, to be {@linkplain #start() started}
	 * @throws ConfigException if a setting is invalid
	 */
	public static Coordination of(Membership membership, QuorumConfig config) {
		return new Coordination(membership, config);
	}

	/**
	 * Starts polling. Call this after each start of the member; polling stops when the
	 * member is shut down.
	 * @throws IllegalStateException if the member was not started
	 */
	public void start() {
		Poller started = new Poller(this.membership, this.config, this.watched, this.offered,
				this.subscribers::publish);
		this.poller = started;
		started.start();
	}

	/**
	 * Returns the quorum.
	 * @return the quorum as this member sees it
	 */
	public Quorum quorum() {
		return this.quorum;
	}

	/**
	 * Returns the assignment of keys to members.
	 * @return the owners as this member sees them
	 */
	public Owners owners() {
		return this.owners;
	}

	/**
	 * Registers this member as a candidate for a job that only one member should run.
	 * Only candidates for the same key can own it, which excludes other applications and
	 * older versions that do not have the job. Candidates are replicated through a
	 * channel.
	 * @param key the name of the work, the same on all members
	 * @return a non-blocking check of whether this member currently owns the key and has
	 * a quorum
	 * @throws IllegalArgumentException if this member is a candidate for too many keys
	 */
	public BooleanSupplier offer(String key) {
		if (this.offered.size() >= OwnerCandidates.MAX_KEYS && !this.offered.contains(key)) {
			throw new IllegalArgumentException(
					"A member can offer itself for " + OwnerCandidates.MAX_KEYS + " keys at most");
		}
		this.offered.add(key);
		return () -> this.quorum.isPresent() && isFirst(key);
	}

	private boolean isFirst(String key) {
		Poller current = this.poller;
		List<ClusterMember> able = (current != null) ? this.membership.allMembers()
			.stream()
			.filter((member) -> current.isOffered(member.name(), key))
			.toList() : List.of();
		return new Rendezvous(able, Map.of()).owner(key).filter(this.owners::isSelf).isPresent();
	}

	/**
	 * Adds a listener whose events are buffered until {@link Subscription#resume()}. It
	 * is called off the event loop, with one event at a time. If too many are pending,
	 * later states replace earlier ones.
	 * @param listener receives the events
	 * @return resumes and ends the subscription
	 */
	public Subscription subscribePaused(Consumer<CoordinationEvent> listener) {
		return this.subscribers.add(listener.getClass().getName(), listener, true);
	}

	private QuorumStatus status() {
		Poller current = this.poller;
		return (current != null) ? current.status() : QuorumStatus.UNKNOWN;
	}

	/** Keeps the latest state for a listener that is stuck. */
	private static final class LatestState implements Mailbox.Rule<CoordinationEvent> {

		@Override
		public @Nullable Object key(CoordinationEvent event) {
			if (event instanceof CoordinationEvent.OwnerChanged change) {
				return new OwnedKey(change.key(), change.tags());
			}
			return (event instanceof CoordinationEvent.QuorumChanged
					|| event instanceof CoordinationEvent.OldestChanged) ? event.getClass() : null;
		}

		@Override
		public CoordinationEvent merge(CoordinationEvent first, CoordinationEvent last) {
			return last;
		}

	}

}
