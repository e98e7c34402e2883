package io.membership.runtime;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class NameTableTests {

	private record Row(String name, int version) {
	}

	private int comparisons;

	private final NameTable<Row> table = new NameTable<>(Row::name);

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 40, 3000 })
	void aTableThatGrowsAndShrinksBehavesAsALinkedMap(int names) {
		Random random = new Random(names);
		Map<String, Row> model = new LinkedHashMap<>();
		for (int step = 0; step < 80_000; step++) {
			String name = "n" + random.nextInt(names);
			boolean growing = step / 20_000 % 2 == 0;
			if (random.nextInt(50) < (growing ? 45 : 1)) {
				Row row = new Row(name, step);
				assertThat(this.table.put(row)).isSameAs(model.put(name, row));
			}
			else {
				assertThat(this.table.remove(name)).isSameAs(model.remove(name));
			}
			assertThat(this.table.get(name)).isSameAs(model.get(name));
			assertThat(this.table.size()).isEqualTo(model.size());
			if (step % 1000 == 0) {
				assertThat(List.copyOf(this.table.values())).isEqualTo(List.copyOf(model.values()));
			}
		}
	}

	@Test
	void aValueStaysIfTheConditionSaysSo() {
		this.table.putUnless(new Row("a", 1), (known) -> true);
		this.table.putUnless(new Row("a", 2), (known) -> known.version() == 1);
		assertThat(this.table.get("a")).isEqualTo(new Row("a", 1));

		this.table.putUnless(new Row("a", 3), (known) -> false);
		assertThat(this.table.get("a")).isEqualTo(new Row("a", 3));
	}

	@Test
	void anIterationShowsNoNameTwiceWhileTheTableChanges() {
		List.of("a", "b", "c").forEach((name) -> this.table.put(new Row(name, 1)));
		List<String> seen = new ArrayList<>();

		for (Row row : this.table.values()) {
			seen.add(row.name());
			this.table.remove(row.name());
			this.table.put(new Row(row.name(), 2));
		}

		assertThat(seen).containsExactly("a", "b", "c");
	}

	@Test
	void anotherThreadAlwaysFindsAValueThatStays() {
		this.table.put(new Row("stays", 0));
		CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
			for (int i = 0; i < 200_000; i++) {
				this.table.put(new Row("n" + i, i));
				this.table.remove("n" + (i - 20));
				this.table.put(new Row("stays", i));
			}
		});

		do {
			assertThat(this.table.get("stays")).isNotNull();
			assertThat(this.table.values().stream().map(Row::name).toList()).containsOnlyOnce("stays");
		}
		while (!writer.isDone());

		assertThat(writer).isCompleted();
	}

	@Test
	void namesWithOneHashCodeDoNotSlowDownATable() {
		NameTable<String> counting = new NameTable<>((name) -> {
			this.comparisons++;
			return name;
		});
		List<String> names = List.of("");
		for (int i = 0; i < 12; i++) {
			names = names.stream().<String>mapMulti((name, longer) -> {
				longer.accept(name + "Aa");
				longer.accept(name + "BB");
			}).toList();
		}
		names.forEach(counting::put);
		this.comparisons = 0;

		assertThat(names).allMatch((name) -> name.equals(counting.get(name)));

		assertThat(this.comparisons).isLessThan(2 * names.size());
	}

}
