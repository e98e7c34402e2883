package io.membership.remedies;

import java.time.Instant;
import java.util.Locale;

import io.membership.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * An action taken or held back by {@link Remedies}. Names come from the network; treat
 * them as untrusted input.
 *
 * @param kind the kind of event
 * @param member the name of the affected member; empty if the event concerns the whole
 * cluster
 * @param step the step; {@code null} if not applicable
 * @param remedy the name of the remedy; empty if not applicable
 * @param reason a human-readable reason
 * @param actor the name of the acting member
 * @param at the time of the event, by the acting member's clock
 * @since 0.1.0
 */
public record RemedyEvent(Kind kind, String member, @Nullable RemedyStep step, String remedy, String reason,
		String actor, Instant at) {

	/** Kinds of events. */
	public enum Kind {

		/** A step was due but was skipped because of the dry run. */
		PLANNED,
		/** A step was due but was held back by a safety limit. */
		HELD_BACK,
		/** A step started. */
		STARTED,
		/** A step succeeded. */
		DONE,
		/** A step failed, or its outcome is unknown. */
		FAILED,
		/**
		 * Manual intervention is required: a member is still unhealthy after all
		 * attempts, or it is healthy but undoing its isolation has failed repeatedly.
		 */
		GIVEN_UP,
		/** A member is healthy again and all remedies have been undone. */
		UNDONE,
		/** An operator paused remediation. */
		PAUSED,
		/** An operator resumed remediation. */
		RESUMED;

		/**
		 * Returns the name for display and for machine-readable output.
		 * @return the name in lower case, with hyphens
		 */
		public String text() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

	@Override
	public String toString() {
		StringBuilder out = new StringBuilder(this.kind.text());
		if (this.step != null) {
			out.append(' ').append(this.step.text()).append(" by ").append(SafeText.of(this.remedy));
		}
		if (!this.member.isEmpty()) {
			out.append(" for ").append(SafeText.of(this.member));
		}
		return out.append(": ").append(SafeText.of(this.reason)).toString();
	}

}
