package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.List;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The order of writes while a clock is wrong. */
class MapClockTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private final MapNode a = new MapNode(this.world, "a", null);

	private final MapNode b = new MapNode(this.world, "b", this.a);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("maps-converge")
	void aClockThatWasAYearAheadDoesNotReorderLaterWrites(boolean itsMemberWritesFirst) {
		this.a.member.faults().stepWallClock(Duration.ofDays(365));
		this.a.map.put("other", "v");
		this.world.advance(SECOND.multipliedBy(2));
		this.a.member.faults().stepWallClock(Duration.ofDays(-365));
		this.world.partition(this.b.member);
		List.of("1", "2", "earlier").forEach((value) -> (itsMemberWritesFirst ? this.a : this.b).map.put("k", value));
		this.world.advance(MINUTE);
		(itsMemberWritesFirst ? this.b : this.a).map.put("k", "later");
		this.world.heal();
		this.world.advance(MINUTE.multipliedBy(2));
		assertThat(List.of(this.a.map.get("k"), this.b.map.get("k"))).containsOnly("later");
	}

	@Test
	void aLeadOfLessThanAMinuteIsFollowed() {
		this.a.member.faults().stepWallClock(Duration.ofSeconds(50));
		this.a.map.put("other", "v");
		this.world.advance(SECOND);
		this.b.map.put("k", "v");
		MapTable table = this.b.state().table();
		assertThat(table.get("k").timestamp()).isGreaterThan(table.get("other").timestamp());
	}

	@Test
	void aWriteWinsOverARemovalThatHasArrivedFromAClockFarAhead() {
		this.a.member.faults().stepWallClock(Duration.ofDays(365));
		this.a.map.remove("k");
		this.world.advance(SECOND);
		this.b.map.put("k", "v");
		this.world.advance(MINUTE);
		assertThat(List.of(this.a.map.get("k"), this.b.map.get("k"))).containsOnly("v");
	}

}
