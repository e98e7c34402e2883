package io.membership.remedy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.SafeText;
import io.membership.Subscription;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.coordination.Quorum;
import io.membership.gossip.Memberlist;
import io.membership.remedy.RemedyEvent.Kind;
import io.membership.runtime.Mailbox;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * Treats sick members of the cluster with {@link Remedy remedies}. A member is sick if it
 * has failed, is suspected, or all its services are critical. When it has been sick for
 * some time, it is isolated, then recovered, and given up in the end; when it is well
 * again, this is undone in reverse order.
 * <p>
 * One member acts for the cluster. All members share the progress, so that another one
 * can go on. A step is taken at most once: if the member that takes it fails meanwhile,
 * it is not repeated. Members that run in a dry run, which is the default, share their
 * progress only with each other.
 * <p>
 * Create it on every member that may act, with the same settings and remedies. Works with
 * either protocol. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Remedies {

	private static final String CHANNEL = "remedies";

	private static final int WAITING_EVENTS = 1000;

	private final Site site;

	private final Quorum quorum;

	private final RemedyConfig config;

	private final List<KnownRemedy> remedies;

	private final Supplier<Set<String>> critical;

	private final Subscribers<RemedyEvent> subscribers;

	private final AtomicLongArray counts = new AtomicLongArray(Kind.values().length);

	private volatile @Nullable Rounds rounds;

	private Remedies(Site site, Quorum quorum, RemedyConfig config, List<? extends Remedy> remedies,
			Supplier<Set<String>> critical) {
		config.check();
		this.site = site;
		this.quorum = quorum;
		this.config = config;
		this.remedies = KnownRemedy.of(remedies);
		this.critical = critical;
		this.subscribers = new Subscribers<>(Mailbox.Limits.of(WAITING_EVENTS), Mailbox.Rule.independent(),
				new MailboxMetrics(), (work) -> site.runtime().blocking().execute(work),
				() -> site.runtime().nanoTime());
	}

	/**
	 * Creates the remedies for a member that speaks Serf's protocol.
	 * @param cluster the member
	 * @param quorum whether the member sees enough of the cluster
	 * @param config when to act
	 * @param remedies the remedies, in the order of their use
	 * @param critical returns the names of members whose services are all critical;
	 * called once a second, off the event loop
	 * @return the remedies, to be {@linkplain #start() started}
	 * @throws ConfigException if a setting is invalid
	 */
	public static Remedies of(Cluster cluster, Quorum quorum, RemedyConfig config, List<? extends Remedy> remedies,
			Supplier<Set<String>> critical) {
		return new Remedies(Site.of(cluster), quorum, config, remedies, critical);
	}

	/**
	 * Creates the remedies for a member that speaks memberlist's protocol, which has no
	 * services.
	 * @param memberlist the member
	 * @param quorum whether the member sees enough of the cluster
	 * @param config when to act
	 * @param remedies the remedies, in the order of their use
	 * @return the remedies, to be {@linkplain #start() started}
	 * @throws ConfigException if a setting is invalid
	 */
	public static Remedies of(Memberlist memberlist, Quorum quorum, RemedyConfig config,
			List<? extends Remedy> remedies) {
		return new Remedies(Site.of(memberlist), quorum, config, remedies, Set::of);
	}

	/**
	 * Begins to watch and to act. Call it after each start of the member; it ends when
	 * the member is shut down.
	 * @throws IllegalStateException if the member was not started
	 */
	public void start() {
		Rounds started = new Rounds(this.site, this.quorum, this.config, this.remedies, this.critical, this::happened);
		StateChannel channel = this.site.channel()
			.apply(StateChannelConfig.of(this.config.dryRun() ? CHANNEL + "-dry-run" : CHANNEL).withEventLoop(),
					started.notes());
		this.rounds = started;
		this.site.runtime().execute(() -> started.start(channel));
	}

	private void happened(RemedyEvent event) {
		this.counts.incrementAndGet(event.kind().ordinal());
		this.subscribers.tell(event);
	}

	/**
	 * Pauses the remedies of the whole cluster: no step begins until {@link #resume}. A
	 * step that has begun goes on.
	 * @param reason why, for the history, which keeps {@value SafeText#MAX_LENGTH}
	 * characters
	 * @return completes when this member knows it; the others follow in about a second
	 * @throws IllegalStateException if this was not started
	 */
	public CompletableFuture<@Nullable Void> pause(String reason) {
		return order(Kind.PAUSED, reason);
	}

	/**
	 * Lets the remedies of the whole cluster act again.
	 * @param reason why, for the history
	 * @return completes when this member knows it
	 * @throws IllegalStateException if this was not started
	 */
	public CompletableFuture<@Nullable Void> resume(String reason) {
		return order(Kind.RESUMED, reason);
	}

	private CompletableFuture<@Nullable Void> order(Kind kind, String reason) {
		Rounds current = this.rounds;
		if (current == null) {
			throw new IllegalStateException("The remedies were not started");
		}
		CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
		this.site.runtime().execute(() -> {
			current.order(kind, SafeText.of(reason));
			this.site.runtime().blocking().execute(() -> done.complete(null));
		});
		return done;
	}

	/**
	 * Returns what this member knows.
	 * @return the status of the last look, at most a second old
	 */
	public RemedyStatus status() {
		Rounds current = this.rounds;
		return (current != null) ? current.status() : RemedyStatus.unknown(this.config.dryRun());
	}

	/**
	 * Returns how many events of a kind this member has caused.
	 * @param kind the kind
	 * @return the number since this was created
	 */
	public long count(Kind kind) {
		return this.counts.get(kind.ordinal());
	}

	/**
	 * Adds a listener whose events are collected until {@link Subscription#resume()}. It
	 * hears what this member does, not what others do, and is called off the event loop,
	 * with one event at a time.
	 * @param listener receives the events
	 * @return resumes and ends the subscription
	 */
	public Subscription subscribePaused(Consumer<RemedyEvent> listener) {
		return this.subscribers.add(listener.getClass().getName(), listener, true);
	}

}
