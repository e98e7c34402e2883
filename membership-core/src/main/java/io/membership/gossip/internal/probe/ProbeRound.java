package io.membership.gossip.internal.probe;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;

import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.state.Awareness;
import io.membership.gossip.internal.table.NodeRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One probe of one member: a direct ping, then indirect pings and a TCP ping if no ack
 * arrives in time, and finally a suspicion if the interval ends without a response.
 * Relays that cannot reach the member send a nack. If even the nacks are missing, the
 * local member is probably isolated, and its health score rises (Lifeguard, section
 * IV.A). Confined to the event loop.
 * <p>
 * If the member's host refuses the TCP connection, the process has probably exited. The
 * probe then ends after one interval, regardless of local health.
 */
public final class ProbeRound {

	/**
	 * Maximum number of consecutive void probes of one member. Without a limit, a member
	 * that is throttled every second would never detect a failure.
	 */
	private static final int MAX_VOID_PROBES = 3;

	private static final Logger logger = LoggerFactory.getLogger(ProbeRound.class);

	private final NodeContext context;

	private final AckHandlers acks;

	private final Pinger pinger;

	private final IndirectPinger indirectPinger;

	private final SuspicionPolicy suspicionPolicy;

	private final DelegateDispatcher delegateDispatcher;

	private final NodeRecord target;

	private final Consumer<ProbeOutcome> observer;

	private final long incarnation;

	private final InetSocketAddress address;

	private final long sequence;

	private final long start;

	private final long deadline;

	private final long stallMark;

	private boolean indirect;

	private boolean done;

	private boolean answeredByStream;

	private boolean refused;

	private int expectedNacks;

	private int receivedNacks;

	public ProbeRound(NodeContext context, AckHandlers acks, Pinger pinger, IndirectPinger indirectPinger,
			Awareness awareness, SuspicionPolicy suspicionPolicy, DelegateDispatcher delegateDispatcher,
			NodeRecord target, Consumer<ProbeOutcome> observer) {
		this.context = context;
		this.acks = acks;
		this.pinger = pinger;
		this.indirectPinger = indirectPinger;
		this.suspicionPolicy = suspicionPolicy;

		this.delegateDispatcher = delegateDispatcher;
		this.target = target;
		this.observer = observer;
		this.incarnation = target.incarnation();
		this.address = target.address();
		this.sequence = acks.nextSequence();
		this.start = context.now();
		this.deadline = this.start + awareness.scale(context.config().probe().interval().toNanos());
		this.stallMark = context.pauses().totalNanos();
	}

	/** Sends the direct ping and starts its timer. */
	public void start() {
		this.acks.register(this.sequence, this::acked, () -> this.receivedNacks++);
		this.context.pauses()
			.afterUnless(this.context.config().probe().timeout().toNanos(), () -> this.done, this::askOthers);

		this.pinger.send(this.target, this.sequence, (cause) -> askOthers());
	}

	private void acked(byte @Nullable [] payload) {
		if (this.done) {
			return;
		}
		this.suspicionPolicy.answered();
		this.target.onProbeAnswered();
		this.target.resetDiscardedProbes();
		if (this.indirect) {
			this.indirectPinger.reconnect(this.target);
			end(ProbeOutcome.INDIRECT);
			return;
		}
		this.delegateDispatcher.reportPing(this.target, Duration.ofNanos(Math.max(1, this.context.now() - this.start)),
				payload);
		end(ProbeOutcome.DIRECT);
	}

	private void askOthers() {
		if (this.done || this.indirect) {
			return;
		}
		this.indirect = true;
		this.context.pauses().after(this.deadline - this.context.now(), this::timedOut);
		this.expectedNacks += this.indirectPinger.askOthers(this.target, this.sequence);
		this.indirectPinger.pingByStream(this.target, this.sequence, this.deadline - this.context.now(),
				this::streamPinged);
	}

	private void streamPinged(IndirectPinger.Contact contact) {
		this.answeredByStream |= contact == IndirectPinger.Contact.ANSWERED;
		if (this.done || contact != IndirectPinger.Contact.REFUSED) {
			return;
		}
		this.refused = true;
		// the host responds promptly, so local health need not extend the probe
		long end = this.start + this.context.config().probe().interval().toNanos();
		this.context.pauses().after(end - this.context.now(), this::timedOut);

	}

	private void timedOut() {
		if (this.done) {
			return;
		}
		this.acks.remove(this.sequence);
		if (!this.address.equals(this.target.address())) {
			// the name has moved: the former holder was silent, not the current one
			end(ProbeOutcome.VOID);
			return;
		}
		if (this.answeredByStream) {
			this.target.onProbeAnswered();
			this.indirectPinger.reconnect(this.target);
			end(ProbeOutcome.TCP);
			return;
		}
		if (this.context.config().suspicion().stallGuard() && this.context.pauses().totalNanos() != this.stallMark
				&& this.target.tryDiscardProbe(MAX_VOID_PROBES)) {
			// this member was paused and may have missed the ack
			this.suspicionPolicy.stalled();
			end(ProbeOutcome.VOID);
			return;
		}
		this.target.resetDiscardedProbes();
		end(ProbeOutcome.FAILED);
		if (this.refused) {
			this.suspicionPolicy.suspect(this.target, this.incarnation, true);
		}
		else {
			this.suspicionPolicy.unanswered(this.target, this.incarnation,
					(this.expectedNacks > 0) ? Math.max(0, this.expectedNacks - this.receivedNacks) : 1);
		}
	}

	private void end(ProbeOutcome outcome) {
		this.done = true;
		if (outcome != ProbeOutcome.DIRECT) {
			logger.debug("The probe of member {} got no direct ack: outcome {}, {} of {} nacks", this.target.describe(),
					outcome, this.receivedNacks, this.expectedNacks);
		}
		this.context.metrics().increment(outcome);
		this.observer.accept(outcome);
	}

}
