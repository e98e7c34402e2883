package io.membership.cluster.internal.coordinate;

import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.internal.spi.Coordinate;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how {@link Vivaldi} treats individual measurements, including hostile ones. */
class VivaldiTests {

	private static final Coordinate HONEST = coordinate(0.005, 0.2, 0, 0.001);

	private final Vivaldi member = new Vivaldi(new Random(1));

	/** Has the same seed, so the same samples give it the same coordinate. */
	private final Vivaldi twin = new Vivaldi(new Random(1));

	@Test
	void aNewCoordinateIsAtTheOriginWithTheLargestErrorAndTheLeastHeight() {
		assertThat(this.member.local()).usingRecursiveComparison().isEqualTo(coordinate(0, 1.5, 0, 10e-6));
	}

	@Test
	void outliersAreFilteredPerPeer() {
		answer(this.member, "near", 20, 900, 20, 20, 900);
		answer(this.twin, "near", 20, 20, 20, 20, 20);
		assertTwinsAgree();
		answer(this.member, "far", 900);
		answer(this.twin, "far", 900);
		assertTwinsAgree();
		assertThat(this.member.local().secondsTo(HONEST)).isGreaterThan(0.1);
	}

	@Test
	void aLastingChangeCountsFromItsSecondSample() {
		answer(this.member, "peer", 20, 20, 20, 900, 900);
		assertThat(this.member.local().secondsTo(HONEST)).isGreaterThan(0.1);
	}

	@Test
	void theSamplesOfARemovedPeerAreForgotten() {
		answer(this.member, "peer", 20, 20);
		this.member.removePeer("peer");
		answer(this.member, "peer", 900);
		answer(this.twin, "peer", 20, 20);
		answer(this.twin, "new", 900);
		assertTwinsAgree();
	}

	@Test
	void twoMembersAtTheSamePointConverge() {
		answer(this.member, "peer", 5);
		answer(this.twin, "peer", 5);
		assertTwinsAgree();
		for (int i = 0; i < 50; i++) {
			this.member.learn("twin", this.twin.local(), Duration.ofMillis(20));
			this.twin.learn("member", this.member.local(), Duration.ofMillis(20));
		}
		assertThat(this.member.local().secondsTo(this.twin.local())).isBetween(0.0199, 0.0201);
	}

	@Test
	void theAdjustmentOfAPeerIsHonored() {
		Coordinate adjusted = coordinate(0.005, 0.01, 0.008, 0.001);
		for (int i = 0; i < 100; i++) {
			this.member.learn("peer", adjusted, Duration.ofMillis(20));
		}
		assertThat(this.member.local().secondsTo(adjusted)).isBetween(0.0199, 0.0201);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 10 })
	void roundTripsAtTheLimitsAreAccepted(long seconds) {
		assertThat(this.member.learn("peer", HONEST, Duration.ofSeconds(seconds))).isTrue();
		assertThat(this.member.local().point()).isNotEqualTo(this.twin.local().point());
		assertThat(this.member.resets()).isZero();
		assertPublishable(this.member.local());
	}

	@ParameterizedTest
	@ValueSource(longs = { -1, 10_000_000_001L, 11_000_000_000L })
	void roundTripsBeyondTheLimitsChangeNothing(long nanos) {
		assertIgnored(HONEST, Duration.ofNanos(nanos));
	}

	@ParameterizedTest
	@MethodSource
	void implausibleCoordinatesChangeNothing(Coordinate remote) {
		assertIgnored(remote, Duration.ofMillis(1));
	}

	static Stream<Coordinate> implausibleCoordinatesChangeNothing() {
		Stream<Coordinate> notFinite = Stream.of(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)
			.flatMap((bad) -> Stream.of(coordinate(bad, 1, 0, 0), coordinate(0, bad, 0, 0), coordinate(0, 1, bad, 0),
					coordinate(0, 1, 0, bad)));
		Stream<Coordinate> outOfRange = Stream.of(coordinate(0, -1, 0, 0), coordinate(0, 1, 0, -1),
				coordinate(1e300, 1, 0, 0), coordinate(3601, 1, 0, 0), coordinate(0, 1, 1e9, 0),
				coordinate(0, 1, -1e9, 0), coordinate(0, 1, 0, 1e9));
		Stream<Coordinate> wrongSize = Stream.of(0, 7, 9).map((size) -> new Coordinate(new double[size], 1, 0, 0));
		return Stream.concat(notFinite, Stream.concat(outOfRange, wrongSize));
	}

	@Test
	void aCoordinateThatIsPushedBeyondItsLimitsIsResetAndCounted() {
		// Lure the member to the edge of the space, then push from the inside.
		for (int i = 0; i < 100; i++) {
			this.member.learn("lure", coordinate(3600, 0, 0, 0), Duration.ofMillis(1));
		}
		assertThat(this.member.resets()).isZero();
		this.member.learn("push", coordinate(3599, 0, 0, 0), Duration.ofSeconds(10));
		assertThat(this.member.resets()).isOne();
		assertThat(this.member.local().error()).isEqualTo(1.5);
		assertThat(this.member.local().secondsTo(this.twin.local())).isLessThan(0.001);
	}

	@Property(tries = 200)
	@Tag("ci")
	void aMemberRecoversFromArbitraryLies(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DoubleSupplier number = () -> draw.bool() ? Double.longBitsToDouble(draw.u64())
				: draw.between(-10_000, 10_000) / 1000.0;
		Vivaldi victim = new Vivaldi(new Random(1));
		for (int lies = draw.between(0, 50); lies > 0; lies--) {
			Coordinate lie = new Coordinate(DoubleStream.generate(number).limit(8).toArray(), number.getAsDouble(),
					number.getAsDouble(), number.getAsDouble());
			victim.learn("peer" + draw.between(0, 2), lie, Duration.ofNanos(draw.between(0, 10_000_000_000L)));
			assertPublishable(victim.local());
		}
		for (int i = 0; i < 3000; i++) {
			answer(victim, "peer0", 20);
		}
		assertThat(victim.local().secondsTo(HONEST)).isBetween(0.010, 0.040);
	}

	static void assertPublishable(Coordinate coordinate) {
		assertThat(coordinate.isPlausible()).as("%s at %s", coordinate, Arrays.toString(coordinate.point())).isTrue();
		assertThat(coordinate.error()).isBetween(1e-6, 1.5);
		assertThat(coordinate.height()).isGreaterThanOrEqualTo(10e-6);
	}

	private void assertIgnored(Coordinate remote, Duration roundTrip) {
		// Twice, so that stored samples would decide the next median.
		assertThat(this.member.learn("peer", remote, roundTrip)).isFalse();
		assertThat(this.member.learn("peer", remote, roundTrip)).isFalse();
		answer(this.member, "peer", 20);
		answer(this.twin, "peer", 20);
		assertTwinsAgree();
		assertThat(this.member.resets()).isZero();
	}

	private void assertTwinsAgree() {
		assertThat(this.member.local()).usingRecursiveComparison().isEqualTo(this.twin.local());
	}

	private static void answer(Vivaldi target, String peer, int... millis) {
		for (int each : millis) {
			target.learn(peer, HONEST, Duration.ofMillis(each));
		}
	}

	private static Coordinate coordinate(double lastComponent, double error, double adjustment, double height) {
		return new Coordinate(new double[] { 0, 0, 0, 0, 0, 0, 0, lastComponent }, error, adjustment, height);
	}

}
