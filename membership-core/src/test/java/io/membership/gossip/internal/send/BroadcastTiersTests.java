package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.testing.Property;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the queue with a sorted list. */
class BroadcastTiersTests {

	private static final int OVERHEAD = 2;

	private static final int TRANSMITS = 4;

	private static final int CAPACITY = 30;

	private record Entry(int id, byte[] message, @Nullable String name, int transmits) {
	}

	@Property(tries = 300)
	void anySequenceOfCallsKeepsTheOrderOfMemberlist(FuzzedDataProvider data) {
		boolean oldestFirst = data.consumeBoolean();
		BroadcastTiers tiers = new BroadcastTiers(oldestFirst, Long.MAX_VALUE);
		List<Entry> model = new ArrayList<>();
		for (int id = 0; data.remainingBytes() > 0; id++) {
			if (data.consumeInt(0, 2) > 0) {
				byte[] message = new byte[10 * data.consumeInt(0, 2)];
				String name = data.consumeBoolean() ? "n" + data.consumeInt(0, 9) : null;
				tiers.add(new QueuedBroadcast(message, name, null, null), CAPACITY);
				model.removeIf((entry) -> name != null && name.equals(entry.name()));
				model.add(new Entry(id, message, name, 0));
			}
			else {
				int limit = data.consumeInt(0, 150);
				List<byte[]> expected = take(model, limit, oldestFirst);
				assertThat(tiers.take(OVERHEAD, limit, TRANSMITS).equals(expected)).as("the same arrays in step %d", id)
					.isTrue();
			}
			model.sort(Comparator.comparingInt(Entry::transmits)
				.thenComparingInt((entry) -> oldestFirst ? entry.id() : -entry.message().length)
				.thenComparingInt((entry) -> -entry.id()));
			model.subList(Math.min(CAPACITY, model.size()), model.size()).clear();
			assertThat(tiers.size()).isEqualTo(model.size());
			assertThat(tiers.messageBytes())
				.isEqualTo(model.stream().mapToInt((entry) -> entry.message().length).sum());
		}
	}

	private static List<byte[]> take(List<Entry> model, int limit, boolean oldestFirst) {
		List<Entry> taken = new ArrayList<>();
		int free = limit - OVERHEAD;
		for (Entry entry : model) {
			if (free > 0 && entry.message().length <= free) {
				taken.add(entry);
				free -= OVERHEAD + entry.message().length;
			}
			else if (oldestFirst) {
				break;
			}
		}
		model.replaceAll((entry) -> taken.contains(entry)
				? new Entry(entry.id(), entry.message(), entry.name(), entry.transmits() + 1) : entry);
		model.removeIf((entry) -> entry.transmits() == TRANSMITS);
		if (oldestFirst) {
			taken.sort(Comparator.comparingInt(Entry::id));
		}
		return taken.stream().map(Entry::message).toList();
	}

}
