package io.membership.benchmarks.peers;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A row of the {@link CostBenchmark}: the same work for this library and for its peer.
 *
 * @param label the description in the table
 * @param broadcast whether each message goes to all other members
 * @param ours the load on this library
 * @param peer the load on the peer
 */
record CostRow(String label, boolean broadcast, Load ours, Load peer) {

	private static final Duration TURN = Duration.ofMillis(700);

	/** Payloads repeat only after this many bytes, so that batches do not compress. */
	private static final int DISTINCT_BYTES = 100_000;

	static boolean isBroadcast(String row) {
		return row.startsWith("events:") || row.startsWith("topic:");
	}

	/** Creates a row from its kind and size, such as {@code events:1000}. */
	static CostRow parse(String row, CostApplication application) {
		String[] parts = row.split(":", -1);
		int bytes = Integer.parseInt(parts[parts.length - 1]);
		String size = String.format(Locale.ROOT, "%,d B", bytes);
		return switch (parts[0]) {
			case "events" -> {
				List<String> texts = texts(bytes);
				yield new CostRow("remote events of " + size + " / JGroups with JSON", true,
						Load.broadcasts(TURN, texts, application::publishRemoteEvent),
						Load.broadcasts(TURN, texts, application::publishToGroup));
			}
			case "topic" -> {
				List<byte[]> arrays = texts(bytes).stream()
					.map((text) -> text.getBytes(StandardCharsets.US_ASCII))
					.toList();
				yield new CostRow("the topic, " + size + " / JGroups", true,
						Load.broadcasts(TURN, arrays, application::sendToTopic),
						Load.broadcasts(TURN, arrays, application::sendToGroup));
			}
			case "ask" -> calls("`ask` of " + size + " / `HttpClient`", 1, bytes, application.ask(),
					application.postWithHttpClient());
			case "ask-url" -> calls("`ask` of " + size + " / `HttpURLConnection`", 1, bytes, application.ask(),
					application.postWithUrlConnection());
			case "callers" -> calls("`ask` of " + size + ", 100 callers / `HttpClient`", 100, bytes, application.ask(),
					application.postWithHttpClient());
			default -> throw new IllegalArgumentException("Unknown row: " + row + ". run-cost.sh lists the rows");
		};
	}

	private static CostRow calls(String label, int callers, int bytes, Function<Note, @Nullable Note> ours,
			Function<Note, @Nullable Note> peer) {
		// many callers need several round trips to open TCP's congestion window
		Duration turn = TURN.plusMillis(Applications.ROUND_TRIP_MILLIS * ((callers > 1) ? 16L : 2L));
		Note note = Note.random(bytes);
		return new CostRow(label, false, Load.calls(turn, callers, note, ours), Load.calls(turn, callers, note, peer));
	}

	private static List<String> texts(int bytes) {
		Random random = new Random(bytes);
		return Stream.generate(() -> Note.randomText(bytes, random)).limit(1 + DISTINCT_BYTES / bytes).toList();
	}

}
