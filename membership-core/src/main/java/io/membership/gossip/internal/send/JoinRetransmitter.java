package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Timings;
import io.membership.gossip.internal.table.PauseDetector;
import org.jspecify.annotations.Nullable;

/**
 * Retransmits the direct broadcasts that a member sends right after joining. Peers do not
 * request a new member's earlier messages, because they cannot know whether they were
 * among the recipients. Confined to the event loop.
 */
final class JoinRetransmitter {

	/** Time after a join at which the others no longer count this member as new. */
	private static final Duration SETTLED = Timings.INTRODUCTION.plusSeconds(1);

	private static final int MAX_MESSAGES = 64;

	private final PauseDetector stalls;

	private final Consumer<byte[]> direct;

	/** The messages to retransmit; {@code null} unless this member is new. */
	private @Nullable List<byte[]> kept;

	JoinRetransmitter(PauseDetector stalls, Consumer<byte[]> direct) {
		this.stalls = stalls;
		this.direct = direct;
	}

	/** Starts recording messages and schedules their retransmission. */
	void joined() {
		if (this.kept != null) {
			return;
		}
		List<byte[]> news = new ArrayList<>();
		this.kept = news;
		this.stalls.after(SETTLED.toNanos(), () -> {
			this.kept = null;
			news.forEach(this.direct);
		});
	}

	/** Records an idempotent direct broadcast. */
	void sent(byte[] encoded) {
		if (this.kept != null && this.kept.size() < MAX_MESSAGES) {
			this.kept.add(encoded);
		}
	}

}
