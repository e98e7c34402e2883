package io.membership.internal.spi;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import io.membership.testing.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Tests for {@link Coordinate}. */
class CoordinateTests {

	@Test
	void estimatesMatchThoseRecordedFromSerf() throws IOException {
		try (InputStream in = getClass().getResourceAsStream("/vectors/traces.json")) {
			Object distances = Json.parseObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)).get("distances");
			assertThat(Json.asArray(distances)).isNotEmpty()
				.map(Json::asObject)
				.allSatisfy((pair) -> assertThat(parse(pair.get("A")).roundTripTo(parse(pair.get("B"))).toNanos())
					.isCloseTo((long) number(pair.get("Ns")), within(1L)));
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.25, 750", "-0.25, 250", "-0.5, 500", "-2, 500" })
	void anAdjustmentIsLeftOutUnlessTheEstimateStaysPositive(double adjustment, long millis) {
		Coordinate plain = new Coordinate(new double[8], 1, 0, 0.25);
		Coordinate adjusted = new Coordinate(new double[8], 1, adjustment, 0.25);
		assertThat(plain.roundTripTo(adjusted)).hasMillis(millis).isEqualTo(adjusted.roundTripTo(plain));
	}

	private static Coordinate parse(@Nullable Object json) {
		Map<String, @Nullable Object> fields = Json.asObject(json);
		return new Coordinate(Json.asArray(fields.get("Vec")).stream().mapToDouble(CoordinateTests::number).toArray(),
				number(fields.get("Error")), number(fields.get("Adjustment")), number(fields.get("Height")));
	}

	private static double number(@Nullable Object json) {
		return ((Number) json).doubleValue();
	}

}
