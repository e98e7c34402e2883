package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Timings;
import io.membership.gossip.internal.table.PauseDetector;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the news that a member direct broadcasts right after its join. The others do
 * not ask a new member for its earlier messages, because they cannot tell whether those
 * were meant for them. Confined to the event loop.
 */
final class JoinRetransmitter {

	/** Time after a join at which the others no longer count this member as new. */
	private static final Duration SETTLED = Timings.INTRODUCTION.plusSeconds(1);

	private static final int MAX_MESSAGES = 64;

	private final PauseDetector stalls;

	private final Consumer<byte[]> direct;

	/** The messages to repeat; {@code null} unless this member is new. */
	private @Nullable List<byte[]> kept;

	JoinRetransmitter(PauseDetector stalls, Consumer<byte[]> direct) {
		this.stalls = stalls;
		this.direct = direct;
	}

	/** Begins to keep messages, and plans their repetition. */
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

	/** Notes a direct broadcast that does no harm if it arrives twice. */
	void sent(byte[] encoded) {
		if (this.kept != null && this.kept.size() < MAX_MESSAGES) {
			this.kept.add(encoded);
		}
	}

}
