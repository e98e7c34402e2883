package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics.Counter;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.ClusterCounters;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventOrderTests extends ClusterScenario {

	private final List<Long> delivered = new ArrayList<>();

	private final AtomicInteger questions = new AtomicInteger();

	private final SimulatedMember node = start("a", (config) -> config);

	private final Cluster cluster = this.node.cluster();

	private final EventOrder order = new EventOrder(
			new ClusterContext(this.cluster.config(), this.cluster.runtime(), (ClusterCounters) this.cluster.metrics(),
					this.cluster.memory()),
			this.questions::incrementAndGet, (event) -> this.delivered.add(event.time()));

	@Test
	void aMemberAsksForAMissingEventAfterTwoLooksAndGivesUpAfterFive() {
		for (long time : List.of(2L, 4L)) {
			this.questions.set(0);
			arrive(time);
			this.simulation.runFor(Duration.ofMillis(1100));
			assertThat(this.questions).hasValue(0);
			this.simulation.runFor(Duration.ofMillis(1800));
			assertThat(this.questions).hasValue(3);
			assertThat(this.delivered).doesNotContain(time);
			this.simulation.runFor(Duration.ofMillis(200));
			assertThat(this.delivered).endsWith(time);
		}
	}

	@Test
	void eachEventThatNeverArrivesCountsAsLostOnce() {
		arrive(1, 5);
		run(4);
		arrive(3, 8, 12);
		this.order.tooOldBefore(10);
		this.order.tooOldBefore(10);
		assertThat(this.delivered).containsExactly(1L, 5L, 3L, 8L);
		assertThat(this.node.cluster().metrics().count(Counter.EVENTS_TOO_OLD)).as("2, 4, 6, 7 and 9").isEqualTo(5);
	}

	@Test
	void eventsBeforeTheStartAreNotLost() {
		arrive(5);
		run(4);
		this.order.startAt(10);
		this.order.tooOldBefore(10);
		assertThat(this.node.cluster().metrics().count(Counter.EVENTS_TOO_OLD)).isZero();
	}

	@Test
	void anEventThatListenersHaveAlreadyLeavesNoGap() {
		arrive(2);
		this.order.deliveredBefore(1);
		assertThat(this.delivered).containsExactly(2L);
	}

	private void arrive(long... times) {
		for (long time : times) {
			this.order.arrived(new ClusterEvent.User(time, "event", new byte[0], false, null));
		}
	}

}
