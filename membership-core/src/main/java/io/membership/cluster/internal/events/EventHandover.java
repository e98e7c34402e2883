package io.membership.cluster.internal.events;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

import io.membership.MemberStatus;
import io.membership.SafeText;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.internal.node.ProtocolLayer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers a burst of recent user events by running a push/pull, which contains them,
 * with every other member. Unlike gossip, this is reliable, preserves order and confirms
 * delivery. Confined to the event loop.
 */
public final class EventHandover {

	private static final Logger logger = LoggerFactory.getLogger(EventHandover.class);

	/**
	 * Largest cluster in which one member exchanges its state with all others. Each
	 * exchange carries the state of all members.
	 */
	static final int MAX_MEMBERS = 100;

	private static final int PARALLEL = 8;

	/** How long an unreachable member is skipped. */
	private static final Duration LEFT_OUT = Duration.ofSeconds(30);

	private final ClusterContext context;

	private final ProtocolLayer.Context gossip;

	private final Members members;

	/** Members that could not be reached, and when. */
	private final Map<String, Long> unreached = new HashMap<>();

	public EventHandover(ClusterContext context, ProtocolLayer.Context gossip, Members members) {
		this.context = context;
		this.gossip = gossip;
		this.members = members;
	}

	/** Whether there is no other member. */
	boolean isAlone() {
		return !this.members.hasOthers();
	}

	/** Whether the cluster is small enough. */
	boolean isFeasible() {
		return this.members.presentCount() <= MAX_MEMBERS;
	}

	/**
	 * Delivers the events to all alive members.
	 * @param done called later, when every exchange has succeeded or failed
	 */
	void begin(Runnable done) {
		long now = this.context.now();
		this.unreached.values().removeIf((since) -> now - since > LEFT_OUT.toNanos());
		Queue<Member> targets = new ArrayDeque<>();
		for (MemberEntry entry : this.members.in(MemberStatus.ALIVE)) {
			String name = entry.name();
			if (!name.equals(this.context.name()) && !this.unreached.containsKey(name)) {
				targets.add(entry.member());
			}
		}
		new Round(targets, done).start();
	}

	private void failed(Member member, IOException cause) {
		this.unreached.put(member.name(), this.context.now());
		this.context.metrics().increment(ClusterMetrics.Counter.EVENT_HANDOVERS_FAILED);
		logger.atWarn()
			.addKeyValue("member", SafeText.of(member.name()))
			.addKeyValue("reason", cause.getMessage())
			.log("Member '{}' may miss user events, because the state could not be exchanged with it: {}",
					SafeText.of(member.name()), cause.getMessage());
	}

	/** One exchange with each member, with limited concurrency. */
	private final class Round {

		private final Queue<Member> targets;

		private final Runnable done;

		private int running;

		private Round(Queue<Member> targets, Runnable done) {
			this.targets = targets;
			this.done = done;
		}

		private void start() {
			if (this.targets.isEmpty()) {
				EventHandover.this.context.runtime().execute(this.done);
			}
			while (this.running < PARALLEL && !this.targets.isEmpty()) {
				next();
			}
		}

		private void next() {
			Member member = this.targets.remove();
			this.running++;
			EventHandover.this.gossip.exchangeState(member, (failure) -> ended(member, failure));
		}

		private void ended(Member member, @Nullable IOException failure) {
			this.running--;
			if (failure != null) {
				failed(member, failure);
			}
			if (!this.targets.isEmpty()) {
				next();
			}
			else if (this.running == 0) {
				this.done.run();
			}
		}

	}

}
