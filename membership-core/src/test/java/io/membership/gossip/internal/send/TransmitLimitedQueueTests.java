package io.membership.gossip.internal.send;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.membership.gossip.Broadcast;
import io.membership.testing.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The order and the limits of the broadcasts that wait to be gossiped. */
class TransmitLimitedQueueTests {

	private static final int ALL = 100_000;

	private final List<String> finished = new ArrayList<>();

	private int nodes = 12;

	private int maxItems = 1000;

	private final DefaultTransmitLimitedQueue queue = new DefaultTransmitLimitedQueue(() -> this.nodes, 2,
			() -> this.maxItems, Long.MAX_VALUE, Runnable::run);

	@Test
	void theLeastTransmittedBroadcastGoesFirst() {
		queue("a", 10);
		assertThat(take(ALL)).containsExactly("a");
		queue("b", 10);
		assertThat(take(ALL)).containsExactly("b", "a");
	}

	@Test
	void theLongerOfEquallyTransmittedBroadcastsGoesFirst() {
		queue("short", 5);
		queue("long", 50);
		queue("middle", 20);
		assertThat(take(ALL)).containsExactly("long", "middle", "short");
	}

	@Test
	void theNewerOfEquallyLongBroadcastsGoesFirst() {
		queue("older", 10);
		queue("newer", 10);
		assertThat(take(ALL)).containsExactly("newer", "older");
	}

	@Test
	void aNewerBroadcastAboutTheSameNodeReplacesTheOlder() {
		queue("a", 10);
		take(ALL);
		queue("a", 11);
		assertThat(this.queue.size()).isEqualTo(1);
		assertThat(this.finished).containsExactly("a");
		assertThat(this.queue.take(0, ALL)).singleElement().satisfies((taken) -> assertThat(taken).hasSize(11));
	}

	@Test
	void aBroadcastAboutOneNodeReplacesNoneAboutAnother() {
		queue("a", 10);
		queue("b", 10);
		queue(null, 10);
		queue(null, 10);
		assertThat(this.queue.size()).isEqualTo(4);
		assertThat(this.finished).isEmpty();
	}

	@Test
	void theSelectedBroadcastsAndTheirOverheadFitIntoTheAvailableSpace() {
		queue("a", 10);
		queue("b", 10);
		queue("c", 10);
		assertThat(take(2, 24)).hasSize(2);
		assertThat(take(2, 23)).hasSize(1);
		assertThat(take(3, 13)).hasSize(1);
		assertThat(take(3, 12)).isEmpty();
		assertThat(take(2, 0)).isEmpty();
		assertThat(take(2, -7)).isEmpty();
	}

	@Test
	void aSmallerOneGoesWhenTheFirstDoesNotFit() {
		queue("big", 500);
		queue("small", 10);
		assertThat(take(2, 100)).containsExactly("small");
		assertThat(take(2, 600)).containsExactly("big", "small");
	}

	@Test
	void theNumberOfTransmissionsDependsOnTheClusterSize() {
		queue("a", 10);
		for (int i = 0; i < 4; i++) {
			assertThat(take(ALL)).containsExactly("a");
		}
		assertThat(take(ALL)).isEmpty();
		assertThat(this.queue.size()).isZero();
		assertThat(this.queue.messageBytes()).isZero();
		assertThat(this.finished).containsExactly("a");
	}

	@Test
	void aBroadcastAlreadyOverTheLimitOfAShrunkenClusterFinishesWithItsNextTransmission() {
		this.nodes = 5000;
		queue("a", 10);
		for (int i = 0; i < 5; i++) {
			take(ALL);
		}
		this.nodes = 3;
		assertThat(take(ALL)).containsExactly("a");
		assertThat(this.queue.size()).isZero();
	}

	@Test
	void pruningKeepsTheLeastTransmittedAndNewest() {
		queue("old", 10);
		take(ALL);
		queue("a", 10);
		queue("b", 10);
		queue("c", 10);
		this.queue.prune(2);
		assertThat(this.finished).containsExactly("old", "a");
		assertThat(take(ALL)).containsExactly("c", "b");
		assertThat(this.queue.dropped()).isEqualTo(2);
	}

	@Test
	void theQueueIsBoundedOnEnqueue() {
		this.maxItems = 3;
		for (int i = 0; i < 1000; i++) {
			queue("node" + i, 10);
		}
		assertThat(this.queue.size()).isEqualTo(3);
		assertThat(this.queue.messageBytes()).isEqualTo(30);
		assertThat(take(ALL)).containsExactly("node999", "node998", "node997");
		assertThat(this.finished).hasSize(997);
	}

	@Test
	void everyBroadcastIsReportedFinishedExactlyOnceHoweverItEnds() {
		this.maxItems = 3;
		queue("replaced", 10);
		queue("replaced", 10);
		queue("dropped", 1);
		queue("x", 10);
		queue("y", 10);
		for (int i = 0; i < 5; i++) {
			take(ALL);
		}
		assertThat(this.finished).containsExactlyInAnyOrder("replaced", "replaced", "dropped", "x", "y");
		assertThat(this.queue.size()).isZero();
	}

	@Test
	void aListenerCanSafelyEnqueueWhenItsBroadcastFinishes() {
		this.queue.queue(new byte[10], "a", () -> queue("a", 20));
		for (int i = 0; i < 4; i++) {
			this.queue.take(0, ALL);
		}
		assertThat(this.queue.size()).isEqualTo(1);
		assertThat(this.queue.messageBytes()).isEqualTo(20);
		queue("b", 5);
		assertThat(this.queue.take(0, ALL)).extracting((taken) -> taken.length).containsExactlyInAnyOrder(20, 5);
	}

	@Test
	void aBroadcastDecidesWhichOthersOfItsKindItReplaces() {
		this.queue.queue(Broadcast.unique(new byte[] { 1 }, () -> this.finished.add("unique")));
		this.queue.queue(Broadcast.named("a", new byte[] { 1 }, () -> this.finished.add("named")));
		this.queue.queue(new Version("x", 1));
		this.queue.queue(new Version("y", 1));
		this.queue.queue(new Version("x", 3));
		assertThat(this.finished).containsExactly("x1");
		this.queue.queue(new Version("x", 2));
		assertThat(this.queue.size()).isEqualTo(5);
		this.queue.queue(new Version("x", 4));
		assertThat(this.finished).containsExactlyInAnyOrder("x1", "x2", "x3");
		this.queue.prune(0);
		assertThat(this.finished).containsExactlyInAnyOrder("x1", "x2", "x3", "x4", "y1", "unique", "named");
		assertThat(this.queue.dropped()).isEqualTo(4);
	}

	@Test
	void onlyOneOfManyConcurrentBroadcastsThatReplaceEachOtherRemains() {
		AtomicInteger left = new AtomicInteger();
		DefaultTransmitLimitedQueue shared = new DefaultTransmitLimitedQueue(() -> 3, 4, 1000);
		CompletableFuture.allOf(IntStream.range(0, 8).mapToObj((thread) -> CompletableFuture.runAsync(() -> {
			for (int i = 0; i < 500; i++) {
				shared.queue(new Broadcast() {

					@Override
					public byte[] message() {
						return new byte[10];
					}

					@Override
					public boolean invalidates(Broadcast waiting) {
						return true;
					}

					@Override
					public void finished() {
						left.incrementAndGet();
					}

				});
			}
		})).toArray(CompletableFuture[]::new)).join();
		assertThat(shared.size()).isEqualTo(1);
		assertThat(left).hasValue(8 * 500 - 1);
	}

	@Test
	void aQueueWithoutCapacityIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> new DefaultTransmitLimitedQueue(() -> 1, 4, 0))
			.withMessage("capacity must be at least 1, but is 0");
		assertThatIllegalArgumentException().isThrownBy(() -> new DefaultTransmitLimitedQueue(() -> 1, 0, 1));
	}

	@Test
	void theTraceOfMemberlistsQueueIsReproduced() {
		int step = 0;
		for (Object each : Json.asArray(resource("/vectors/traces.json").get("queueTrace"))) {
			Map<String, @Nullable Object> operation = Json.asObject(each);
			List<String> out = List.of();
			this.finished.clear();
			switch ((String) Objects.requireNonNull(operation.get("Op"))) {
				case "queue" -> queue((String) operation.get("Name"), number(operation, "Len"));
				case "get" -> out = take(number(operation, "Overhead"), number(operation, "Limit"));
				case "prune" -> this.queue.prune(number(operation, "Retain"));
				default -> throw new AssertionError("unknown operation " + operation);
			}
			String what = "step " + step++ + " " + operation;
			assertThat(out).as(what).isEqualTo(operation.containsKey("Out") ? operation.get("Out") : List.of());
			assertThat(this.finished).as(what).isEqualTo(operation.get("Finished"));
			assertThat(this.queue.size()).as(what).isEqualTo(number(operation, "Queued"));
		}
		assertThat(step).isEqualTo(19);
	}

	/** A broadcast that replaces those of lower versions of the same key. */
	private final class Version implements Broadcast {

		private final String key;

		private final int version;

		private Version(String key, int version) {
			this.key = key;
			this.version = version;
		}

		@Override
		public byte[] message() {
			return (this.key + this.version).getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public boolean invalidates(Broadcast waiting) {
			return waiting instanceof Version other && other.key.equals(this.key) && other.version < this.version;
		}

		@Override
		public void finished() {
			TransmitLimitedQueueTests.this.finished.add(this.key + this.version);
		}

	}

	/** Which name stands for which message; a message is told by its identity. */
	private final Map<byte[], @Nullable String> names = new IdentityHashMap<>();

	private void queue(@Nullable String name, int length) {
		byte[] message = new byte[length];
		this.names.put(message, name);
		this.queue.queue(message, name, () -> this.finished.add(String.valueOf(name)));
	}

	private List<String> take(int limit) {
		return take(0, limit);
	}

	private List<String> take(int overhead, int limit) {
		List<String> taken = new ArrayList<>();
		this.queue.take(overhead, limit).forEach((message) -> taken.add(String.valueOf(this.names.get(message))));
		return taken;
	}

	private static int number(Map<String, @Nullable Object> operation, String field) {
		return ((Long) Objects.requireNonNull(operation.get(field))).intValue();
	}

	private static Map<String, @Nullable Object> resource(String name) {
		try (InputStream in = Objects.requireNonNull(TransmitLimitedQueueTests.class.getResourceAsStream(name))) {
			return new HashMap<>(Json.parseObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
