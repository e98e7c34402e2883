package io.membership.remedies;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one member's remediation. It is replicated so that another member can
 * take over.
 *
 * @param phase the current phase
 * @param step the latest step; {@code null} before the first one
 * @param remedy name of the remedy of that step; empty before the first one
 * @param actor the member that ran the latest step
 * @param attempts the number of recovery attempts
 * @param used the names of the remedies applied and not yet undone; the last is undone
 * first
 * @param undos the number of consecutive undo attempts not known to have succeeded
 */
record RemediationState(Phase phase, @Nullable RemedyStep step, String remedy, String actor, int attempts,
		List<String> used, int undos) implements StoreValue {

	/** The state of a member that was never remediated. */
	static final RemediationState NONE = new RemediationState(Phase.OVER, null, "", "", 0, List.of(), 0);

	private static final int MAX_USED = 100;

	private static final int MAX_ATTEMPTS = 1_000_000;

	/** The phases of a remediation. */
	enum Phase {

		/** A step was announced and its result has not been reported yet. */
		ACTING,
		/** The latest step has ended. */
		WAITING,
		/** No further steps run until the member is healthy. */
		GIVEN_UP,
		/** The member is healthy and nothing is left to undo. */
		OVER;

		String text() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

	RemediationState {
		used = List.copyOf(used);
	}

	/** Returns whether more steps may follow for the unhealthy member. */
	boolean isOpen() {
		return this.phase == Phase.ACTING || this.phase == Phase.WAITING;
	}

	/**
	 * Returns the state at the start of a step. A remedy being undone moves to the end of
	 * the undo order, so that its failure does not block the others.
	 */
	RemediationState begin(RemedyStep next, String with, String self) {
		List<String> applied = new ArrayList<>(this.used);
		applied.remove(with);
		if (next == RemedyStep.UNDO) {
			applied.add(0, with);
			return new RemediationState(Phase.ACTING, next, with, self, this.attempts, applied, this.undos + 1);
		}
		applied.add(with);
		return new RemediationState(Phase.ACTING, next, with, self,
				this.attempts + ((next == RemedyStep.RECOVER) ? 1 : 0), applied, 0);
	}

	/** Returns the state after the current step has succeeded. */
	RemediationState done() {
		if (this.step != RemedyStep.UNDO) {
			return in(Phase.WAITING);
		}
		List<String> applied = new ArrayList<>(this.used);
		applied.remove(this.remedy);
		return new RemediationState(Phase.WAITING, this.step, this.remedy, this.actor, this.attempts, applied, 0);
	}

	RemediationState in(Phase other) {
		return new RemediationState(other, this.step, this.remedy, this.actor, this.attempts, this.used, this.undos);
	}

	RemediationState withoutAttempts() {
		return new RemediationState(this.phase, this.step, this.remedy, this.actor, 0, this.used, this.undos);
	}

	/** Returns the final state, which retains the attempt count. */
	RemediationState end() {
		return new RemediationState(Phase.OVER, this.step, this.remedy, this.actor, this.attempts, List.of(), 0);
	}

	@Override
	public void write(ByteWriter out) {
		out.u8(this.phase.ordinal())
			.u8((this.step != null) ? this.step.ordinal() + 1 : 0)
			.text(this.remedy)
			.text(this.actor)
			.number(this.attempts)
			.number(this.used.size());
		this.used.forEach(out::text);
		out.number(this.undos);
	}

	static RemediationState read(ByteReader in) throws WireException {
		Phase phase = StoreValue.constant(Phase.values(), in.u8());
		int step = in.u8();
		String remedy = in.text(StoreValue.MAX_TEXT);
		String actor = in.text(StoreValue.MAX_TEXT);
		int attempts = in.count(MAX_ATTEMPTS);
		int count = in.count(MAX_USED);
		List<String> used = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			used.add(in.text(StoreValue.MAX_TEXT));
		}
		if (phase == Phase.ACTING && step == 0) {
			throw new WireException(WireDrop.MALFORMED, "remediation without a step");
		}
		return new RemediationState(phase, (step == 0) ? null : StoreValue.constant(RemedyStep.values(), step - 1),
				remedy, actor, attempts, used, in.count(MAX_ATTEMPTS));
	}

}
