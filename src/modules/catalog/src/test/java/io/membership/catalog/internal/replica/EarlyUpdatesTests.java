package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.runtime.MemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Updates that arrive before their owner is a member. */
class EarlyUpdatesTests {

	private final MemoryBudget.Share memory = new MemoryBudget(200_000).share(MemoryBudget.Use.SERVICES);

	private final EarlyUpdates early = new EarlyUpdates(this.memory);

	private final List<OwnerUpdate> taken = new ArrayList<>();

	@ParameterizedTest
	@CsvSource({ "2, 3, true", "3, 1, true", "2, 2, false", "2, 1, false", "1, 3, false" })
	void theLatestUpdateWaitsForItsOwner(long epoch, int sequence, boolean later) {
		OwnerUpdate first = OwnerRecordsTests.update("a", 2, 2);
		OwnerUpdate second = OwnerRecordsTests.update("a", epoch, sequence);
		this.early.add(first, true, 0);
		this.early.add(second, true, 0);
		assertThat(mustAsk("a")).isFalse();
		assertThat(this.taken).containsExactly(later ? second : first);
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void anOwnerIsAskedIfItsUpdateFoundNoRoom() {
		add("kept", 0);
		add("crowded", 0);
		assertThat(mustAsk("crowded")).isTrue();
		assertThat(mustAsk("kept")).isFalse();
		add("later", 0);
		assertThat(mustAsk("later")).isFalse();
	}

	@Test
	void anUpdateWaitsForAMinute() {
		add("expired", 100);
		add("kept", 161);
		add("crowded", 221);
		assertThat(List.of(mustAsk("expired"), mustAsk("kept"))).containsOnly(false);
		assertThat(this.taken).extracting(OwnerUpdate::owner).containsExactly("kept");
	}

	@Test
	void theNumberOfOwnersIsLimited() {
		IntStream.rangeClosed(1, 257).forEach((number) -> add("m" + number, 0));
		assertThat(mustAsk("m256")).isTrue();
		assertThat(mustAsk("m257")).isFalse();
	}

	private void add(String owner, int second) {
		this.early.add(OwnerRecordsTests.update(owner, 1, 2), true, Duration.ofSeconds(second).toNanos());
	}

	private boolean mustAsk(String owner) {
		return this.early.take(owner, this.taken::add);
	}

}
