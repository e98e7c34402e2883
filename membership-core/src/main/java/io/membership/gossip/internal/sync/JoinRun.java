package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.Addresses;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.context.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to join through many addresses, in which a silent address, name server or
 * seed provider does not delay the others. As in Happy Eyeballs (RFC 8305), more
 * exchanges start after a short delay while earlier ones are still open: the concurrency
 * doubles with each delay in which none succeeds. Once a member is reached, the result is
 * reported without waiting for timeouts, and open exchanges continue in the background.
 * Confined to the event loop.
 */
final class JoinRun {

	private static final int INITIAL_WINDOW = 8;

	private static final long STAGGER_NANOS = 200_000_000L;

	/** Number of delays without a success after which a successful run is reported. */
	private static final int GRACE_DELAYS = 5;

	private final Joiner joiner;

	private final NodeContext context;

	private final int enough;

	private final Predicate<InetSocketAddress> wanted;

	private final Consumer<Joiner.Attempt> done;

	private final Set<String> seeds = new HashSet<>();

	private final Set<InetSocketAddress> resolved = new HashSet<>();

	private final Deque<Map.Entry<InetSocketAddress, String>> queue = new ArrayDeque<>();

	/** The seeds and addresses whose lookup or exchange is open. */
	private final Set<String> unanswered = new LinkedHashSet<>();

	private final Map<String, String> failures = new LinkedHashMap<>();

	/** Open lookups, plus one until {@link #seal()}. */
	private int sources = 1;

	private int window;

	private int running;

	private int quietDelays;

	private boolean ticking;

	private boolean reported;

	private int reached;

	private @Nullable InetSocketAddress through;

	private boolean news;

	private boolean reused;

	JoinRun(Joiner joiner, NodeContext context, int enough, Predicate<InetSocketAddress> wanted,
			Consumer<Joiner.Attempt> done) {
		this.joiner = joiner;
		this.context = context;
		this.enough = enough;
		this.wanted = wanted;
		this.done = done;
		this.window = Math.min(enough, INITIAL_WINDOW);
	}

	/** Adds seeds in their configured form; each is joined as soon as it is resolved. */
	JoinRun addSeeds(Collection<String> addresses) {
		List<String> added = addresses.stream().filter(this.seeds::add).toList();
		this.sources += added.size();
		this.unanswered.addAll(added);
		this.joiner.resolve(added, this::resolved);
		return this;
	}

	/** Adds addresses that are joined only if the named member is still there. */
	JoinRun addMembers(Collection<Map.Entry<InetSocketAddress, String>> members) {
		this.queue.addAll(members);
		return this;
	}

	/** Declares that nothing more will be added. */
	void seal() {
		this.sources--;
		advance();
	}

	private void resolved(List<SeedResolver.Lookup> lookups) {
		for (SeedResolver.Lookup lookup : lookups) {
			this.sources--;
			this.unanswered.remove(lookup.seed());
			if (lookup.error() != null) {
				this.failures.put(lookup.seed(), lookup.error());
			}
			for (InetSocketAddress address : lookup.addresses()) {
				if (this.resolved.add(address) && this.wanted.test(address)) {
					this.queue.removeIf((member) -> member.getKey().equals(address));
					this.queue.add(Map.entry(address, Joiner.ANY_NODE));
				}
			}
		}
		advance();
	}

	private void advance() {
		if (this.joiner.isClosed() || this.reached >= this.enough) {
			this.queue.clear();
		}
		while (this.running < this.window && !this.queue.isEmpty()) {
			Map.Entry<InetSocketAddress, String> target = this.queue.remove();
			this.running++;
			this.unanswered.add(Addresses.format(target.getKey()));
			this.joiner.exchange(target.getKey(), target.getValue(), this);
		}
		if (this.running == 0 && this.sources == 0) {
			report();
		}
		else if (!this.ticking && (!this.queue.isEmpty() || (this.reached > 0 && !this.reported))) {
			this.ticking = true;
			this.context.pauses().after(STAGGER_NANOS, this::tick);
		}
	}

	private void tick() {
		this.ticking = false;
		this.quietDelays++;
		if (this.queue.isEmpty()) {
			if (this.reached > 0 && this.quietDelays >= GRACE_DELAYS) {
				report();
			}
		}
		else if (this.quietDelays > 0) {
			this.window = Math.max(this.window, Math.min(2 * this.window, this.joiner.maxConcurrency()));
		}
		advance();
	}

	void succeeded(InetSocketAddress address, PushPull.Merged merged) {
		if (!merged.onlySelf()) {
			this.reached++;
			// the pending tick must not count as one without a success
			this.quietDelays = this.ticking ? -1 : 0;
			this.through = (this.through != null) ? this.through : address;
			this.news |= merged.news();
			if (this.reported) {
				this.joiner.followUp();
			}
		}
		ended(address);
	}

	void failed(InetSocketAddress address, String reason, boolean addressReused) {
		this.failures.put(Addresses.format(address), reason);
		this.reused |= addressReused;
		ended(address);
	}

	private void ended(InetSocketAddress address) {
		this.unanswered.remove(Addresses.format(address));
		this.running--;
		advance();
	}

	private void report() {
		if (this.reported) {
			return;
		}
		this.reported = true;
		if (this.reached > 0) {
			this.joiner.followUp();
		}
		Map<String, String> all = new LinkedHashMap<>(this.failures);
		this.unanswered.forEach((seed) -> all.put(seed, "no answer yet; the attempt continues in the background"));
		this.done.accept(new Joiner.Attempt(new JoinResult(this.reached, all), Set.copyOf(this.resolved), this.through,
				this.news, this.reused));
	}

}
