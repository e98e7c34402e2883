package io.membership.cluster.internal.coordinate;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.testing.Draw;
import io.membership.testing.Json;
import io.membership.testing.Property;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The calculations of one member's coordinate. */
class CoordinateClientTests {

	private static final CoordinateConfig CONFIG = CoordinateConfig.defaults();

	private static final Map<String, @Nullable Object> TRACES = traces();

	private final CoordinateClient client = new CoordinateClient(CONFIG, new SplittableRandom(1));

	private final Coordinate other = new Coordinate(new double[] { 0, 0.02, 0, 0, 0, 0.001, 0, 0 }, 0.5, 0.0005, 0.003);

	@Test
	void theParametersMatchSerf() {
		Map<String, @Nullable Object> config = Json.asObject(TRACES.get("config"));
		assertThat(CONFIG).isEqualTo(new CoordinateConfig((int) number(config, "Dimensionality"),
				number(config, "VivaldiErrorMax"), number(config, "VivaldiCE"), number(config, "VivaldiCC"),
				(int) number(config, "AdjustmentWindowSize"), number(config, "HeightMin"),
				(int) number(config, "LatencyFilterSize"), number(config, "GravityRho")));
	}

	@Test
	void aNewMemberStartsAtTheOriginWithAHighErrorEstimate() {
		assertThat(this.client.coordinate()).isEqualTo(new Coordinate(new double[8], 1.5, 0, 1.0e-5));
	}

	@Test
	void theTraceOfSerfsClientIsReproducedToTheLastBit() {
		this.client.moveTo(coordinate(TRACES.get("start")));
		int step = 0;
		for (Object each : Json.asArray(TRACES.get("updates"))) {
			Map<String, @Nullable Object> update = Json.asObject(each);
			String rejected = this.client.update((String) Objects.requireNonNull(update.get("Node")),
					coordinate(update.get("Other")), Duration.ofNanos((long) number(update, "RttNs")));
			assertThat(rejected).isNull();
			assertThat(this.client.coordinate()).as("step " + step++).isEqualTo(coordinate(update.get("After")));
			assertThat(this.client.resetCount()).isEqualTo((long) number(update, "Resets"));
		}
		assertThat(step).isEqualTo(30);
	}

	@ParameterizedTest
	@MethodSource
	void theDistancesOfSerfsClientAreReproduced(Map<String, @Nullable Object> distance) {
		assertThat(coordinate(distance.get("A")).distanceTo(coordinate(distance.get("B"))))
			.isEqualTo(Duration.ofNanos((long) number(distance, "Ns")));
	}

	static Stream<Map<String, @Nullable Object>> theDistancesOfSerfsClientAreReproduced() {
		return Json.asArray(TRACES.get("distances")).stream().map(Json::asObject);
	}

	@Test
	void aRoundTripOutOfRangeIsRejected() {
		assertThat(this.client.update("b", this.other, Duration.ofNanos(-1))).contains("out of range");
		assertThat(this.client.update("b", this.other, Duration.ofSeconds(11))).contains("out of range");
		assertThat(this.client.coordinate()).isEqualTo(Coordinate.origin(CONFIG));
		assertThat(this.client).extracting("latencyFilter.samples", InstanceOfAssertFactories.MAP).isEmpty();
	}

	@Test
	void aRoundTripOfZeroOrTenSecondsIsAccepted() {
		assertThat(this.client.update("b", this.other, Duration.ZERO)).isNull();
		assertThat(this.client.update("b", this.other, Duration.ofSeconds(10))).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "NaN, 0, 0, 0", "Infinity, 0, 0, 0", "0, NaN, 0, 0", "0, -Infinity, 0, 0", "0, 0, NaN, 0",
			"0, 0, Infinity, 0", "0, 0, 0, NaN", "0, 0, 0, Infinity", "0, -0.1, 0, 0", "0, 0, 0, -0.1",
			"1e300, 0, 0, 0", "0, 0, 1e9, 0", "0, 0, 0, 1e9" })
	void aRogueCoordinateIsRejectedAndChangesNothing(double component, double error, double adjustment, double height) {
		double[] vector = new double[8];
		vector[7] = component;
		Coordinate rogue = new Coordinate(vector, error, adjustment, height);
		assertThat(this.client.update("b", rogue, Duration.ofMillis(1))).isEqualTo("coordinate is invalid");
		assertThat(this.client.coordinate()).isEqualTo(Coordinate.origin(CONFIG));
		assertThat(this.client).extracting("latencyFilter.samples", InstanceOfAssertFactories.MAP).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "0", "7", "9" })
	void aCoordinateWithOtherDimensionsIsRejected(int dimensions) {
		Coordinate foreign = new Coordinate(new double[dimensions], 1, 0, 0.001);
		assertThat(this.client.update("b", foreign, Duration.ofMillis(1))).isEqualTo("dimensions aren't compatible");
		assertThat(this.client.coordinate()).isEqualTo(Coordinate.origin(CONFIG));
		assertThatIllegalArgumentException().isThrownBy(() -> this.client.coordinate().distanceTo(foreign))
			.withMessage("coordinate dimensionality does not match");
	}

	@Test
	void aSingleSlowAnswerIsFilteredOutPerMember() {
		LatencyFilter filter = new LatencyFilter(3);
		assertThat(filter.addAndGetMedian("b", 0.201)).isEqualTo(0.201);
		assertThat(filter.addAndGetMedian("b", 0.200)).isEqualTo(0.201);
		assertThat(filter.addAndGetMedian("b", 0.207)).isEqualTo(0.201);
		assertThat(filter.addAndGetMedian("b", 9.0)).isEqualTo(0.207);
		assertThat(filter.addAndGetMedian("c", 0.5)).isEqualTo(0.5);
		filter.forget("b");
		assertThat(filter).extracting("samples", InstanceOfAssertFactories.MAP).hasSize(1);
		assertThat(filter.addAndGetMedian("b", 0.3)).isEqualTo(0.3);
	}

	@Test
	void aFilterOfSizeOneAcceptsEveryMeasurement() {
		LatencyFilter filter = new LatencyFilter(1);
		assertThat(filter.addAndGetMedian("b", 1)).isEqualTo(1);
		assertThat(filter.addAndGetMedian("b", 2)).isEqualTo(2);
	}

	@Test
	void theMeasurementsOfADepartedMemberAreDiscarded() {
		this.client.update("b", this.other, Duration.ofMillis(1));
		assertThat(this.client).extracting("latencyFilter.samples", InstanceOfAssertFactories.MAP).hasSize(1);
		this.client.forget("b");
		assertThat(this.client).extracting("latencyFilter.samples", InstanceOfAssertFactories.MAP).isEmpty();
	}

	@Test
	void aCoordinateThatIsNoLongerFiniteIsResetAndStaysUsable() {
		CoordinateConfig wild = new CoordinateConfig(1, 1.5, 0.25, 0.25, 20, 1.0e-5, 1, 1.0e-200);
		CoordinateClient thrown = new CoordinateClient(wild, new SplittableRandom(1));
		thrown.update("b", new Coordinate(new double[] { 1 }, 1, 0, 0.001), Duration.ofSeconds(5));
		assertThat(thrown.resetCount()).isEqualTo(1);
		assertThat(thrown.coordinate()).isEqualTo(Coordinate.origin(wild));
	}

	@Test
	void twoMembersAtTheSamePositionSeparateInARandomDirection() {
		Coordinate start = Coordinate.origin(CONFIG);
		Coordinate one = start.applyForce(CONFIG, 1, start, new SplittableRandom(1));
		Coordinate two = start.applyForce(CONFIG, 1, start, new SplittableRandom(2));
		assertThat(one.rawDistanceTo(start) - 2 * start.height()).isBetween(0.999999, 1.000001);
		assertThat(one.height()).isEqualTo(start.height());
		assertThat(two).isNotEqualTo(one);
		assertThat(start.applyForce(CONFIG, 1, start, new SplittableRandom(1))).isEqualTo(one);
	}

	@Property(tries = 200)
	@Tag("ci")
	void honestAnswersRestoreThePositionAfterArbitraryOnes(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		CoordinateClient misled = new CoordinateClient(CONFIG, new SplittableRandom(1));
		for (int i = draw.between(0, 50); i > 0; i--) {
			Coordinate lie = new Coordinate(
					draw.list(8, () -> decimal(draw)).stream().mapToDouble((each) -> each).toArray(), decimal(draw),
					decimal(draw), decimal(draw));
			misled.update("liar" + i % 3, lie, Duration.ofNanos(draw.between(0L, 10_000_000_000L)));
		}
		assertThat(misled.coordinate().isFinite()).isTrue();
		for (int i = 0; i < 3000; i++) {
			misled.update("honest", this.other, Duration.ofMillis(20));
		}
		assertThat(misled.coordinate().distanceTo(this.other)).isBetween(Duration.ofMillis(10), Duration.ofMillis(40));
	}

	private static double decimal(Draw draw) {
		double any = Double.longBitsToDouble(draw.u64());
		return draw.bool() ? any : draw.between(-10_000, 10_000) / 1000.0;
	}

	@Test
	void anAdjustmentThatWouldMakeADistanceNegativeIsLeftOut() {
		Coordinate far = new Coordinate(new double[8], 1, -1, 0.004);
		assertThat(far.distanceTo(far)).isEqualTo(Duration.ofMillis(8));
	}

	private static Coordinate coordinate(@Nullable Object json) {
		Map<String, @Nullable Object> fields = Json.asObject(json);
		double[] vector = Json.asArray(fields.get("Vec"))
			.stream()
			.mapToDouble((component) -> ((Number) Objects.requireNonNull(component)).doubleValue())
			.toArray();
		return new Coordinate(vector, number(fields, "Error"), number(fields, "Adjustment"), number(fields, "Height"));
	}

	private static double number(Map<String, @Nullable Object> fields, String name) {
		return ((Number) Objects.requireNonNull(fields.get(name))).doubleValue();
	}

	private static Map<String, @Nullable Object> traces() {
		try (InputStream in = Objects
			.requireNonNull(CoordinateClientTests.class.getResourceAsStream("/vectors/traces.json"))) {
			return new HashMap<>(Json.parseObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
