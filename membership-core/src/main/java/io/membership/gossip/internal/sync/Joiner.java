package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.advice.ForeignAgents;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.RecentMap;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins through addresses: resolves each to all its IP addresses, and exchanges the full
 * state with every one of them, paced by a {@link JoinRun}. An address that is only
 * remembered as that of a member is joined only if that member is still there, because it
 * may have been reassigned to a node of another cluster. Confined to the event loop.
 */
public final class Joiner {

	/** Stands for the name of the node at a seed address, which can be any. */
	static final String ANY_NODE = "";

	private static final Logger logger = LoggerFactory.getLogger(Joiner.class);

	/** Maximum number of open exchanges of one run. */
	static final int MAX_CONCURRENCY = 512;

	/** Each open exchange holds a copy of the member table; this limits their entries. */
	private static final int MAX_COPIED_MEMBERS = 32_768;

	private static final int MAX_REASONS = 5;

	/** Addresses whose last attempt is remembered. */
	private static final int MAX_ATTEMPTS = 2 * MAX_CONCURRENCY;

	private final NodeContext context;

	private final LocalAddress local;

	private final MemberTable table;

	private final SeedResolver resolver;

	private final PushPull pushPull;

	private final LostMembers lost;

	private final OpenJoins joins;

	private final LocalMember self;

	private final Map<InetSocketAddress, Diagnosis.Attempt> attempts = new RecentMap<>(MAX_ATTEMPTS);

	private boolean reachedMember;

	public Joiner(NodeContext context, LocalAddress local, MemberTable table, SeedResolver resolver, PushPull pushPull,
			LostMembers lost, OpenJoins joins, LocalMember self) {
		this.context = context;
		this.local = local;
		this.table = table;
		this.resolver = resolver;
		this.pushPull = pushPull;
		this.lost = lost;
		this.joins = joins;
		this.self = self;
	}

	/**
	 * Joins through addresses in their configured form.
	 * @param addresses see {@link JoinAddress}
	 * @param done receives the result on the event loop
	 */
	public void join(Collection<String> addresses, Consumer<Attempt> done) {
		begin(Integer.MAX_VALUE, (address) -> true, done).addSeeds(addresses).seal();
	}

	JoinRun begin(int enough, Predicate<InetSocketAddress> wanted, Consumer<Attempt> done) {
		return new JoinRun(this, this.context, enough, wanted, done);
	}

	/**
	 * Resolves seeds off the event loop.
	 * @param results called on the event loop, once for all IP addresses and once for
	 * each host name; the lookups omit this member's own addresses
	 */
	void resolve(List<String> seeds, Consumer<List<SeedResolver.Lookup>> results) {
		Map<Boolean, List<String>> byKind = seeds.stream().collect(Collectors.partitioningBy(SeedSource::isHostName));
		List<List<String>> batches = new ArrayList<>();
		batches.add(byKind.getOrDefault(false, List.of()));
		byKind.getOrDefault(true, List.of()).forEach((name) -> batches.add(List.of(name)));
		batches.removeIf(List::isEmpty);
		for (List<String> batch : batches) {
			this.resolver.resolveAll(batch).thenAcceptAsync((lookups) -> {
				List<SeedResolver.Lookup> others = lookups.stream().map(this::withoutSelf).toList();
				this.context.runtime().execute(() -> results.accept(others));
			}, this.context.runtime().blocking());
		}
	}

	private SeedResolver.Lookup withoutSelf(SeedResolver.Lookup lookup) {
		return new SeedResolver.Lookup(lookup.seed(),
				lookup.addresses().stream().filter((address) -> !this.local.isReachedBy(address)).toList(),
				lookup.error());
	}

	boolean isClosed() {
		return this.joins.isClosed();
	}

	int maxConcurrency() {
		return Math.min(MAX_CONCURRENCY, MAX_COPIED_MEMBERS / Math.max(1, this.table.size()));
	}

	void followUp() {
		this.pushPull.afterJoin();
	}

	/** Returns the last attempt to join through an address, if it is remembered. */
	public Diagnosis.@Nullable Attempt lastAttempt(InetSocketAddress address) {
		return this.attempts.get(address);
	}

	/** Describes what a successful exchange with a seed has achieved, for the log. */
	String describeJoin(InetSocketAddress seed) {
		NodeRecord self = this.table.get(this.context.name());
		if (self != null && self.latestConflict() != null) {
			return "Reached a cluster that knows a member of the same name at another address,";
		}
		for (NodeRecord node : this.table.all()) {
			String agent = node.isAt(seed) ? ForeignAgents.describe(node.state()) : null;
			if (agent != null) {
				return "Reached " + agent + ", which may still refuse this member,";
			}
		}
		return "Joined the cluster";
	}

	/** Returns whether any join has merged the state of another member. */
	public boolean hasReachedMember() {
		return this.reachedMember;
	}

	/**
	 * Exchanges the full state with the node at an address.
	 * @param name the name that the node must have, or {@link #ANY_NODE}
	 */
	void exchange(InetSocketAddress address, String name, JoinRun run) {
		if (name.equals(ANY_NODE)) {
			start(address, run);
			return;
		}
		this.pushPull.peek(address, new Streams.ReplyHandler() {

			@Override
			public void replied(Message reply) {
				if (!(reply instanceof Message.PushPull state)) {
					failed(new IOException("expected a push/pull reply, got " + reply.type()));
				}
				else if (state.nodes()
					.stream()
					.anyMatch((node) -> node.name().equals(name) && StateMerger.isPresent(node)
							&& address.equals(AddressRules.ofWire(node.addr(), node.port())))) {
					start(address, run);
				}
				else {
					refuse(address, name, run);
				}
			}

			@Override
			public void failed(IOException cause) {
				fail(address, cause, run);
			}

		});
	}

	private void start(InetSocketAddress address, JoinRun run) {
		this.pushPull.exchange(address, true, new PushPull.Outcome() {

			private boolean open;

			@Override
			public boolean connected() {
				this.open = Joiner.this.joins.begin();
				return this.open;
			}

			@Override
			public void succeeded(PushPull.Merged merged) {
				remember(address, null);
				Joiner.this.reachedMember |= !merged.onlySelf();
				if (merged.news() || merged.disagreement()) {
					Joiner.this.self.introduce();
				}
				close();
				run.succeeded(address, merged);
			}

			@Override
			public void failed(IOException cause) {
				close();
				fail(address, cause, run);
			}

			private void close() {
				if (this.open) {
					this.open = false;
					Joiner.this.joins.end();
				}
			}

		});
	}

	private void refuse(InetSocketAddress address, String name, JoinRun run) {
		String text = Addresses.format(address);
		this.lost.forget(name);
		this.context.metrics().increment(GossipDrop.ADDRESS_REUSED);
		logger.info("Another node now has the address {} of member {}; it is joined only if the seeds lead to it", text,
				SafeText.of(name));
		run.failed(address, "member " + SafeText.of(name) + " is no longer at this address", true);
	}

	private void fail(InetSocketAddress address, IOException cause, JoinRun run) {
		String text = Addresses.format(address);
		String error = RefusalAdvice.explain(cause, text, this.context.config());
		remember(address, error);
		logger.debug("Join failed at {}", text, cause);
		run.failed(address, error, false);
	}

	private void remember(InetSocketAddress address, @Nullable String error) {
		this.attempts.put(address, new Diagnosis.Attempt(this.context.runtime().wallClock(), error));
	}

	/**
	 * Outcome of a join attempt.
	 *
	 * @param result the result; this member's own addresses are not in it
	 * @param seeds the addresses to which the seeds resolved
	 * @param through the first address that was reached, or {@code null}
	 * @param news whether it discovered new live members
	 * @param reused whether it found another node at the address of a member
	 */
	public record Attempt(JoinResult result, Set<InetSocketAddress> seeds, @Nullable InetSocketAddress through,
			boolean news, boolean reused) {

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

}
