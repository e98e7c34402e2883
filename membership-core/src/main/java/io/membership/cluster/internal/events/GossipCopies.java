package io.membership.cluster.internal.events;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.membership.cluster.ClusterEvent;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.StableHash;

/**
 * Reconciles the user events that arrive by gossip or push/pull with direct broadcast,
 * which may carry the same events. A copy waits until the direct streams have caught up,
 * so that it cannot overtake earlier events of its sender. Once delivered, it is
 * remembered, so that the direct broadcast does not deliver it again. Confined to the
 * event loop.
 */
public final class GossipCopies {

	/** Minimum wait, which is long enough for a lost packet to be retransmitted. */
	private static final Duration DELAY = Duration.ofMillis(50);

	/** Maximum number of waiting copies. */
	private static final int MAX_WAITING = 2 * LamportBuffer.DEFAULT_SIZE;

	private final ClusterContext context;

	private final BooleanSupplier caughtUp;

	private final Consumer<ClusterEvent.User> target;

	private final Map<Key, Copy> waiting = new LinkedHashMap<>();

	/** Has room for a full Lamport buffer, which a single push/pull can bring. */
	private final Map<Key, Boolean> delivered;

	private boolean scheduled;

	public GossipCopies(ClusterContext context, BooleanSupplier caughtUp, Consumer<ClusterEvent.User> target) {
		this.context = context;
		this.caughtUp = caughtUp;
		this.target = target;
		this.delivered = new RecentMap<>(LamportBuffer.maxEntries(context.memory().share(MemoryBudget.Use.EVENTS)));
	}

	/** Delivers an event of the local member. */
	void local(ClusterEvent.User event) {
		this.target.accept(event);
	}

	/**
	 * Delivers an event that arrived by direct broadcast, unless its copy has been
	 * delivered.
	 */
	void direct(ClusterEvent.User event) {
		if (this.waiting.isEmpty() && this.delivered.isEmpty()) {
			this.target.accept(event);
			return;
		}
		Key key = Key.of(event);
		this.waiting.remove(key);
		if (this.delivered.remove(key) == null) {
			this.target.accept(event);
		}
	}

	/**
	 * Delivers a new event that arrived by gossip or push/pull.
	 * @param wait whether a direct broadcast may precede it
	 */
	void copy(ClusterEvent.User event, boolean wait) {
		if (!wait) {
			deliver(event);
			return;
		}
		this.waiting.put(Key.of(event), new Copy(event, this.context.now()));
		if (this.waiting.size() > MAX_WAITING) {
			deliver(this.waiting.values().iterator().next().event());
		}
		schedule();
	}

	private void schedule() {
		if (!this.scheduled && !this.waiting.isEmpty()) {
			this.scheduled = true;
			this.context.after(DELAY.dividedBy(2), this::release);
		}
	}

	private void release() {
		this.scheduled = false;
		long now = this.context.now();
		if (this.caughtUp.getAsBoolean()) {
			this.waiting.values()
				.stream()
				.filter((copy) -> now - copy.arrived() >= DELAY.toNanos())
				.map(Copy::event)
				.sorted(Comparator.comparing(ClusterEvent.User::time, Long::compareUnsigned))
				.toList()
				.forEach(this::deliver);
		}
		schedule();
	}

	private void deliver(ClusterEvent.User event) {
		Key key = Key.of(event);
		this.waiting.remove(key);
		this.delivered.put(key, Boolean.TRUE);
		this.target.accept(event);
	}

	private record Copy(ClusterEvent.User event, long arrived) {
	}

	private record Key(long time, long content) {

		static Key of(ClusterEvent.User event) {
			return new Key(event.time(),
					StableHash.of(event.name() + '\0' + new String(event.payload(), StandardCharsets.ISO_8859_1)));
		}

	}

}
