package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SlowStartTests {

	private final MetadataOverrides metadata = new MetadataOverrides();

	private final Queue<Runnable> tasks = new ArrayDeque<>();

	private Duration elapsed = Duration.ZERO;

	@Test
	void theWeightRampsUpOnceFromTheFirstStart() {
		SlowStart slowStart = new SlowStart(Duration.ofSeconds(50), this.metadata, this::schedule);
		assertThat(this.tasks).isEmpty();
		slowStart.begin();
		slowStart.begin();
		List<String> steps = new ArrayList<>();
		while (!this.tasks.isEmpty()) {
			steps.add(this.metadata.applyTo(Map.of()).get("slow-start"));
			this.tasks.remove().run();
		}
		assertThat(steps).containsExactly("10", "30", "50", "70", "90");
		assertThat(this.elapsed).hasSeconds(50);
		assertThat(this.metadata.applyTo(Map.of())).isEmpty();
	}

	@Test
	void withoutADurationTheWeightIsFullFromTheStart() {
		new SlowStart(Duration.ZERO, this.metadata, this::schedule).begin();
		assertThat(this.tasks).isEmpty();
		assertThat(this.metadata.applyTo(Map.of())).isEmpty();
	}

	private void schedule(Duration delay, Runnable task) {
		this.elapsed = this.elapsed.plus(delay);
		this.tasks.add(task);
	}

}
