package io.membership.remedies;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.Membership;
import io.membership.SafeText;
import io.membership.Subscription;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.coordination.Quorum;
import io.membership.gossip.Memberlist;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.runtime.Mailbox;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link Remedy remedies} to unhealthy members. A member is unhealthy if it has
 * failed, is suspected, or has only critical services. A member that stays unhealthy is
 * isolated, then recovered, and finally given up. When it is healthy again, the remedies
 * are undone in reverse order.
 * <p>
 * One member acts for the whole cluster. Progress is replicated so that another member
 * can take over. Each step runs at most once: it is not repeated if the acting member
 * fails during the step. Members in dry-run mode, which is the default, replicate their
 * progress only among themselves.
 * <p>
 * Create an instance with the same settings and remedies on every member that may act.
 * Both protocols are supported. This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class Remedies {

	private static final String CHANNEL = "remedies";

	private static final int WAITING_EVENTS = 1000;

	private final Membership membership;

	private final Quorum quorum;

	private final RemedyConfig config;

	private final List<RegisteredRemedy> remedies;

	private final Supplier<Set<String>> critical;

	private final Subscribers<RemedyEvent> subscribers;

	private final AtomicLongArray counts = new AtomicLongArray(Kind.values().length);

	private volatile @Nullable RemediationLoop loop;

	private Remedies(Membership membership, Quorum quorum, RemedyConfig config, List<? extends Remedy> remedies,
			Supplier<Set<String>> critical) {
		config.check();
		this.membership = membership;
		this.quorum = quorum;
		this.config = config;
		this.remedies = RegisteredRemedy.of(remedies);
		this.critical = critical;
		this.subscribers = new Subscribers<>(Mailbox.Limits.of(WAITING_EVENTS), Mailbox.Rule.independent(),
				new MailboxMetrics(), (work) -> membership.runtime().blocking().execute(work),
				() -> membership.runtime().nanoTime());
	}

	/**
	 * Creates the remedies for a member that uses Serf's protocol.
	 * @param cluster the member
	 * @param quorum the member's quorum, without which it does not act
	 * @param config the settings
	 * @param remedies the remedies, in the order in which to apply them
	 * @param critical returns the names of members whose services are all critical;
	 * called once a second, off the event loop
	 * @return the remedies, to be {@linkplain #start() started}
	 * @throws ConfigException if a setting is invalid
	 */
	public static Remedies of(Cluster cluster, Quorum quorum, RemedyConfig config, List<? extends Remedy> remedies,
			Supplier<Set<String>> critical) {
		return new Remedies(cluster, quorum, config, remedies, critical);
	}

	/**
	 * Creates the remedies for a member that uses memberlist's protocol, which has no
	 * services.
	 * @param memberlist the member
	 * @param quorum the member's quorum, without which it does not act
	 * @param config the settings
	 * @param remedies the remedies, in the order in which to apply them
	 * @return the remedies, to be {@linkplain #start() started}
	 * @throws ConfigException if a setting is invalid
	 */
	public static Remedies of(Memberlist memberlist, Quorum quorum, RemedyConfig config,
			List<? extends Remedy> remedies) {
		return new Remedies(memberlist, quorum, config, remedies, Set::of);
	}

	/**
	 * Starts monitoring the cluster. Call this method each time the member is started;
	 * monitoring stops when the member shuts down.
	 * @throws IllegalStateException if the member was not started
	 */
	public void start() {
		RemediationLoop started = new RemediationLoop(this.membership, this.quorum, this.config, this.remedies,
				this.critical, this::onEvent);
		StateChannel channel = this.membership.channel(
				StateChannelConfig.of(this.config.dryRun() ? CHANNEL + "-dry-run" : CHANNEL).withEventLoop(),
				started.store());
		this.loop = started;
		this.membership.runtime().execute(() -> started.start(channel));
	}

	private void onEvent(RemedyEvent event) {
		this.counts.incrementAndGet(event.kind().ordinal());
		this.subscribers.publish(event);
	}

	/**
	 * Pauses remediation in the whole cluster. No step starts until {@link #resume} is
	 * called; a running step completes.
	 * @param reason the reason to record in the history, truncated to
	 * {@value SafeText#MAX_LENGTH} characters
	 * @return a future that completes when the pause applies locally; it reaches other
	 * members in about a second
	 * @throws IllegalStateException if not started
	 */
	public CompletableFuture<@Nullable Void> pause(String reason) {
		return order(Kind.PAUSED, reason);
	}

	/**
	 * Resumes remediation in the whole cluster.
	 * @param reason the reason to record in the history
	 * @return a future that completes when the change applies locally
	 * @throws IllegalStateException if not started
	 */
	public CompletableFuture<@Nullable Void> resume(String reason) {
		return order(Kind.RESUMED, reason);
	}

	private CompletableFuture<@Nullable Void> order(Kind kind, String reason) {
		RemediationLoop current = this.loop;
		if (current == null) {
			throw new IllegalStateException("Remedies have not been started");
		}
		CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
		this.membership.runtime().execute(() -> {
			current.order(kind, SafeText.of(reason));
			this.membership.runtime().blocking().execute(() -> done.complete(null));
		});
		return done;
	}

	/**
	 * Returns the local view of remediation in the cluster.
	 * @return the status, at most a second old
	 */
	public RemedyStatus status() {
		RemediationLoop current = this.loop;
		return (current != null) ? current.status() : RemedyStatus.unknown(this.config.dryRun());
	}

	/**
	 * Returns the number of events of a kind that the local member has emitted.
	 * @param kind the kind
	 * @return the count since this instance was created
	 */
	public long count(Kind kind) {
		return this.counts.get(kind.ordinal());
	}

	/**
	 * Adds a listener for the events that the local member emits. Events are buffered
	 * until {@link Subscription#resume()} and then delivered one at a time, off the event
	 * loop.
	 * @param listener receives the events
	 * @return the paused subscription
	 */
	public Subscription subscribePaused(Consumer<RemedyEvent> listener) {
		return this.subscribers.add(listener.getClass().getName(), listener, true);
	}

}
