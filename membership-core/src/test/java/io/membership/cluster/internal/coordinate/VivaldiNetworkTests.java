package io.membership.cluster.internal.coordinate;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import io.membership.internal.spi.Coordinate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the accuracy and stability of {@link Vivaldi} on simulated networks. */
class VivaldiNetworkTests {

	/** Round trips in milliseconds: three regions, of two zones, of two members. */
	private static final IntBinaryOperator CLOUD = (from, to) -> {
		if (from / 4 != to / 4) {
			return 40 + 20 * (from / 4 + to / 4);
		}
		return (from / 2 != to / 2) ? 12 : 4;
	};

	/** Six routes take twice as long as the routes next to them. */
	private static final IntBinaryOperator DETOURS = (from, to) -> CLOUD.applyAsInt(from, to)
			* ((Math.abs(from - to) == 6) ? 2 : 1);

	@Test
	void membersLearnAHierarchyOfRegionsAndZones() {
		Network network = new Network(CLOUD).probe(600);
		assertThat(network.relativeError(0.5)).isLessThan(0.03);
		assertThat(network.relativeError(0.9)).isLessThan(0.15);
	}

	@Test
	void estimatesRemainUsefulIfDetoursViolateTheTriangleInequality() {
		assertThat(DETOURS.applyAsInt(0, 6)).isGreaterThan(DETOURS.applyAsInt(0, 1) + DETOURS.applyAsInt(1, 6));
		assertThat(new Network(DETOURS).probe(600).relativeError(0.5)).isLessThan(0.25);
	}

	@Test
	void aSlowAccessLinkIsPartOfEveryEstimateForItsMember() {
		IntBinaryOperator satellite = (from, to) -> CLOUD.applyAsInt(from, to) + ((from == 0 || to == 0) ? 500 : 0);
		Network network = new Network(satellite).probe(600);
		// Only part of the delay becomes height: distance explains a single slow link
		// too.
		assertThat(network.coordinates().get(0).height()).isGreaterThan(0.025);
		for (int to = 1; to < Network.SIZE; to++) {
			assertThat(network.relativeError(0, to)).isLessThan(0.05);
			assertThat(network.coordinates().get(to).height()).isLessThan(0.005);
		}
		assertThat(network.relativeError(0.5)).isLessThan(0.05);
	}

	@Test
	void theSameSeedGivesTheSameCoordinates() {
		assertThat(new Network(CLOUD).probe(20).coordinates()).usingRecursiveComparison()
			.isEqualTo(new Network(CLOUD).probe(20).coordinates());
	}

	@Test
	@Tag("ci")
	void aWeekOfProbesDoesNotDriftTowardTheLimits() {
		Network network = new Network(DETOURS).probe(Duration.ofDays(7).toSeconds());
		assertThat(network.members).allSatisfy((member) -> {
			VivaldiTests.assertPublishable(member.local());
			assertThat(Arrays.stream(member.local().point()).map(Math::abs).max().orElseThrow()).isLessThan(10);
			assertThat(member.resets()).isZero();
		});
	}

	@Test
	void coordinatesStayValidWhileAPeerLiesAndRecoverAfterward() {
		Network network = new Network(CLOUD);
		for (int i = 0; i < 100; i++) {
			for (Vivaldi member : network.probe(10).members) {
				Coordinate lie = new Coordinate(network.random.doubles(8, -1200, 1200).toArray(), 0, 3600, 0);
				assertThat(member.learn("liar", lie, Duration.ofMillis(1))).isTrue();
				VivaldiTests.assertPublishable(member.local());
			}
		}
		assertThat(network.probe(1000).relativeError(0.5)).isLessThan(0.05);
	}

	/** Members that probe random peers, with 2% of jitter in either direction. */
	private static final class Network {

		static final int SIZE = 12;

		final Random random = new Random(1);

		final List<Vivaldi> members = Stream.generate(() -> new Vivaldi(this.random)).limit(SIZE).toList();

		private final IntBinaryOperator millis;

		Network(IntBinaryOperator millis) {
			this.millis = millis;
		}

		Network probe(long rounds) {
			for (long round = 0; round < rounds; round++) {
				for (int from = 0; from < SIZE; from++) {
					int to = (from + 1 + this.random.nextInt(SIZE - 1)) % SIZE;
					long nanos = this.millis.applyAsInt(from, to) * (980_000L + this.random.nextInt(40_000));
					this.members.get(from).learn("n" + to, this.members.get(to).local(), Duration.ofNanos(nanos));
				}
			}
			return this;
		}

		List<Coordinate> coordinates() {
			return this.members.stream().map(Vivaldi::local).toList();
		}

		double relativeError(int from, int to) {
			double seconds = this.members.get(from).local().secondsTo(this.members.get(to).local());
			return Math.abs(1000 * seconds / this.millis.applyAsInt(from, to) - 1);
		}

		double relativeError(double quantile) {
			DoubleStream.Builder errors = DoubleStream.builder();
			for (int from = 0; from < SIZE; from++) {
				for (int to = 0; to < from; to++) {
					errors.add(relativeError(from, to));
				}
			}
			double[] ascending = errors.build().sorted().toArray();
			return ascending[(int) (quantile * ascending.length)];
		}

	}

}
