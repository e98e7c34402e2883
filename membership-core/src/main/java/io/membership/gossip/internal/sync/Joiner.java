package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinAddress;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.OpenJoins;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.gossip.internal.table.RefusalAdvice;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins through addresses: resolves each to all its IP addresses, and exchanges the full
 * state with every one of them, with limited concurrency. Confined to the event loop.
 */
public final class Joiner {

	private static final Logger logger = LoggerFactory.getLogger(Joiner.class);

	private static final int PARALLEL = 8;

	/** Addresses whose last attempt is remembered. */
	private static final int MAX_ATTEMPTS = 256;

	private final NodeContext context;

	private final LocalAddress local;

	private final JoinAddress.Resolver resolver;

	private final PushPull pushPull;

	private final Reconciler reconciler;

	private final OpenJoins joins;

	private final Runnable introduction;

	private final Map<InetSocketAddress, Diagnosis.Attempt> attempts = new RecentMap<>(MAX_ATTEMPTS);

	public Joiner(NodeContext context, LocalAddress local, JoinAddress.Resolver resolver, PushPull pushPull,
			Reconciler reconciler, OpenJoins joins, Runnable introduction) {
		this.context = context;
		this.local = local;
		this.resolver = resolver;
		this.pushPull = pushPull;
		this.reconciler = reconciler;
		this.joins = joins;
		this.introduction = introduction;
	}

	/**
	 * Joins through addresses in their configured form.
	 * @param addresses see {@link JoinAddress}
	 * @param done receives the result on the event loop
	 */
	public void join(Collection<String> addresses, Consumer<Attempt> done) {
		resolve(addresses, (resolved, failures) -> exchangeAll(resolved, failures, done));
	}

	/**
	 * Resolves addresses off the event loop.
	 * @param done called on the event loop with the resolved addresses, without this
	 * member's own, and the failures
	 */
	void resolve(Collection<String> addresses, BiConsumer<Set<InetSocketAddress>, Map<String, String>> done) {
		List<String> asked = List.copyOf(addresses);
		int defaultPort = this.context.config().network().seedPort();
		this.context.runtime().blocking().execute(() -> {
			Set<InetSocketAddress> resolved = new LinkedHashSet<>();
			Map<String, String> failures = new LinkedHashMap<>();
			for (String address : asked) {
				try {
					resolved.addAll(JoinAddress.parse(address, defaultPort).resolve(this.resolver));
				}
				catch (UnknownHostException ex) {
					failures.put(address, "unknown host " + SafeText.of(ex.getMessage()));
				}
				catch (IllegalArgumentException ex) {
					failures.put(address, SafeText.of(ex.getMessage()));
				}
			}
			resolved.removeIf(this.local::isReachedBy);
			this.context.runtime().execute(() -> done.accept(resolved, failures));
		});
	}

	/** Exchanges the full state with every address. */
	void exchangeAll(Set<InetSocketAddress> addresses, Map<String, String> failures, Consumer<Attempt> done) {
		new Run(addresses, failures, done).next();
	}

	/** Returns the last attempt to join through an address, if it is remembered. */
	public Diagnosis.@Nullable Attempt lastAttempt(InetSocketAddress address) {
		return this.attempts.get(address);
	}

	private void remember(InetSocketAddress address, @Nullable String error) {
		this.attempts.put(address, new Diagnosis.Attempt(this.context.runtime().wallClock(), error));
	}

	/**
	 * Outcome of a join attempt.
	 * 
	 * @param result the result; this member's own addresses are not in it
	 * @param through the first address that was reached, or {@code null}
	 * @param news whether it discovered new live members
	 */
	public record Attempt(JoinResult result, @Nullable InetSocketAddress through, boolean news) {

	}

	private final class Run {

		private final Deque<InetSocketAddress> left;

		private final Map<String, String> failures;

		private final Consumer<Attempt> done;

		private int running;

		private int reached;

		private @Nullable InetSocketAddress through;

		private boolean news;

		/** Whether it found members to which no seed announces this one. */
		private boolean unintroduced;

		private Run(Set<InetSocketAddress> addresses, Map<String, String> failures, Consumer<Attempt> done) {
			this.left = new ArrayDeque<>(addresses);
			this.failures = failures;
			this.done = done;
		}

		private void next() {
			if (Joiner.this.joins.isClosed()) {
				this.left.clear();
			}
			while (this.running < PARALLEL && !this.left.isEmpty()) {
				this.running++;
				start(this.left.remove());
			}
			if (this.running == 0) {
				if (this.reached > 0) {
					Joiner.this.pushPull.afterJoin();
				}
				if (this.unintroduced) {
					Joiner.this.introduction.run();
				}
				this.done.accept(new Attempt(new JoinResult(this.reached, this.failures), this.through, this.news));
			}
		}

		private void start(InetSocketAddress address) {
			Joiner.this.pushPull.exchange(address, true, new PushPull.Outcome() {

				private boolean open;

				@Override
				public boolean connected() {
					this.open = Joiner.this.joins.begin(address);
					return this.open;
				}

				@Override
				public void succeeded(PushPull.Merged merged) {
					remember(address, null);
					if (!merged.onlySelf()) {
						Run.this.reached++;
						Run.this.through = (Run.this.through != null) ? Run.this.through : address;
						Run.this.news |= merged.news();
						Run.this.unintroduced |= (merged.news() || merged.disagreement()) && !merged.newcomer();
					}
					if (merged.disagreement()) {
						Joiner.this.reconciler.reconcile(address);
					}
					ended();
				}

				@Override
				public void failed(IOException cause) {
					String text = Addresses.format(address);
					String error = RefusalAdvice.explain(cause, text, Joiner.this.context.config());
					Run.this.failures.put(text, error);
					remember(address, error);
					logger.atDebug().addKeyValue("address", text).setCause(cause).log("Join failed");
					ended();
				}

				private void ended() {
					if (this.open) {
						this.open = false;
						Joiner.this.joins.end(address);
					}
					Run.this.ended();
				}

			});
		}

		private void ended() {
			this.running--;
			next();
		}

	}

}
