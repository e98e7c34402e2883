package io.membership.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Timings;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the news that a member multicasts right after its join. The others do not ask a
 * new member for its earlier messages, because they cannot tell whether those were meant
 * for them. Confined to the event loop.
 */
final class FirstNews {

	/** Time after a join at which the others no longer count this member as new. */
	private static final Duration SETTLED = Timings.INTRODUCTION.plusSeconds(1);

	private static final int MAX_MESSAGES = 64;

	private final StallGuard stalls;

	private final Consumer<byte[]> multicast;

	/** The messages to repeat; {@code null} unless this member is new. */
	private @Nullable List<byte[]> kept;

	FirstNews(StallGuard stalls, Consumer<byte[]> multicast) {
		this.stalls = stalls;
		this.multicast = multicast;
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
			news.forEach(this.multicast);
		});
	}

	/** Notes a multicast that does no harm if it arrives twice. */
	void sent(byte[] encoded) {
		if (this.kept != null && this.kept.size() < MAX_MESSAGES) {
			this.kept.add(encoded);
		}
	}

}
