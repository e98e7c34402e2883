package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.GossipDrop;
import io.membership.gossip.JoinAddress;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.OpenJoins;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.gossip.internal.table.RefusalAdvice;
import io.membership.wire.Message;

/**
 * Joins through addresses: resolves each to all its IP addresses, and exchanges the full
 * state with every one of them, with limited concurrency. An address that is only
 * remembered as that of a member is joined only if that member is still there, because it
 * may have been reassigned to a node of another cluster. Confined to the event loop.
 */
public final class Joiner {

	/** Stands for the name of the node at a seed address, which can be any. */
	static final String ANY_NODE = "";

	private static final Logger logger = LoggerFactory.getLogger(Joiner.class);

	private static final int PARALLEL = 8;

	private static final int MAX_REASONS = 5;

	/** Addresses whose last attempt is remembered. */
	private static final int MAX_ATTEMPTS = 256;

	private final NodeContext context;

	private final LocalAddress local;

	private final SeedResolver resolver;

	private final PushPull pushPull;

	private final LostMembers lost;

	private final OpenJoins joins;

	private final Runnable introduction;

	private final Map<InetSocketAddress, Diagnosis.Attempt> attempts = new RecentMap<>(MAX_ATTEMPTS);

	private boolean reachedMember;

	public Joiner(NodeContext context, LocalAddress local, SeedResolver resolver, PushPull pushPull, LostMembers lost,
			OpenJoins joins, Runnable introduction) {
		this.context = context;
		this.local = local;
		this.resolver = resolver;
		this.pushPull = pushPull;
		this.lost = lost;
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
	 * @param done called on the event loop with the targets for {@link #exchangeAll},
	 * without this member's own addresses, and the failures
	 */
	void resolve(Collection<String> addresses, BiConsumer<Map<InetSocketAddress, String>, Map<String, String>> done) {
		this.resolver.resolveAll(addresses).thenAcceptAsync((lookups) -> {
			Map<InetSocketAddress, String> targets = new LinkedHashMap<>();
			Map<String, String> failures = new LinkedHashMap<>();
			for (SeedResolver.Lookup lookup : lookups) {
				lookup.addresses().forEach((address) -> targets.put(address, ANY_NODE));
				if (lookup.error() != null) {
					failures.put(lookup.seed(), lookup.error());
				}
			}
			targets.keySet().removeIf(this.local::isReachedBy);
			this.context.runtime().execute(() -> done.accept(targets, failures));
		}, this.context.runtime().blocking());
	}

	/**
	 * Exchanges the full state with every target.
	 * @param targets the name that the node at each address must have, or
	 * {@link #ANY_NODE}
	 */
	void exchangeAll(Map<InetSocketAddress, String> targets, Map<String, String> failures, Consumer<Attempt> done) {
		new Run(targets, failures, done).next();
	}

	/** Returns the last attempt to join through an address, if it is remembered. */
	public Diagnosis.@Nullable Attempt lastAttempt(InetSocketAddress address) {
		return this.attempts.get(address);
	}

	/** Returns whether any join has merged the state of another member. */
	public boolean hasReachedMember() {
		return this.reachedMember;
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
	 * @param reused whether it found another node at the address of a member
	 */
	public record Attempt(JoinResult result, @Nullable InetSocketAddress through, boolean news, boolean reused) {

		/** Formats the failures as one line of bounded length that is safe to log. */
		String reasons() {
			Map<String, String> failures = this.result.failures();
			String first = failures.entrySet()
				.stream()
				.limit(MAX_REASONS)
				.map((failure) -> reason(SafeText.of(failure.getKey()), failure.getValue()))
				.collect(Collectors.joining("; "));
			return (failures.size() > MAX_REASONS) ? first + "; and " + (failures.size() - MAX_REASONS) + " more"
					: first;
		}

		/** Most reasons name the address already. */
		private static String reason(String address, String failure) {
			return failure.contains(address) ? failure : address + ": " + failure;
		}

	}

	private final class Run {

		private final Deque<Map.Entry<InetSocketAddress, String>> left;

		private final Map<String, String> failures;

		private final Consumer<Attempt> done;

		private int running;

		private int reached;

		private @Nullable InetSocketAddress through;

		private boolean news;

		private boolean reused;

		/** Whether it found members to which no seed announces this one. */
		private boolean unintroduced;

		private Run(Map<InetSocketAddress, String> targets, Map<String, String> failures, Consumer<Attempt> done) {
			this.left = new ArrayDeque<>(targets.entrySet());
			this.failures = failures;
			this.done = done;
		}

		private void next() {
			if (Joiner.this.joins.isClosed()) {
				this.left.clear();
			}
			while (this.running < PARALLEL && !this.left.isEmpty()) {
				this.running++;
				Map.Entry<InetSocketAddress, String> target = this.left.remove();
				if (target.getValue().equals(ANY_NODE)) {
					start(target.getKey());
				}
				else {
					verify(target.getKey(), target.getValue());
				}
			}
			if (this.running == 0) {
				if (this.reached > 0) {
					Joiner.this.pushPull.afterJoin();
				}
				if (this.unintroduced) {
					Joiner.this.introduction.run();
				}
				this.done.accept(
						new Attempt(new JoinResult(this.reached, this.failures), this.through, this.news, this.reused));
			}
		}

		private void verify(InetSocketAddress address, String name) {
			Joiner.this.pushPull.peek(address, new Streams.ReplyHandler() {

				@Override
				public void replied(Message reply) {
					if (!(reply instanceof Message.PushPull state)) {
						failed(new IOException("expected a push/pull reply, got " + reply.type()));
					}
					else if (state.nodes()
						.stream()
						.anyMatch((node) -> node.name().equals(name) && StateMerger.isPresent(node)
								&& address.equals(AddressRules.ofWire(node.addr(), node.port())))) {
						start(address);
					}
					else {
						refuse(address, name);
					}
				}

				@Override
				public void failed(IOException cause) {
					fail(address, cause);
					ended();
				}

			});
		}

		private void refuse(InetSocketAddress address, String name) {
			String text = Addresses.format(address);
			this.reused = true;
			this.failures.put(text, "member " + SafeText.of(name) + " is no longer at this address");
			Joiner.this.lost.forget(name);
			Joiner.this.context.metrics().increment(GossipDrop.ADDRESS_REUSED);
			logger.atInfo()
				.addKeyValue("member", SafeText.of(name))
				.addKeyValue("address", text)
				.log("Another node now has the address {} of member {}; it is joined only if the seeds lead to it",
						text, SafeText.of(name));
			ended();
		}

		private void fail(InetSocketAddress address, IOException cause) {
			String text = Addresses.format(address);
			String error = RefusalAdvice.explain(cause, text, Joiner.this.context.config());
			this.failures.put(text, error);
			remember(address, error);
			logger.atDebug().addKeyValue("address", text).setCause(cause).log("Join failed");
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
						Joiner.this.reachedMember = true;
						Run.this.through = (Run.this.through != null) ? Run.this.through : address;
						Run.this.news |= merged.news();
						Run.this.unintroduced |= (merged.news() || merged.disagreement()) && !merged.newcomer();
					}
					ended();
				}

				@Override
				public void failed(IOException cause) {
					fail(address, cause);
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
