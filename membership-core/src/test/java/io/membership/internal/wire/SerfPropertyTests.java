package io.membership.internal.wire;

import java.util.Arrays;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.testing.Allocations;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/** What holds for any message of Serf and for any bytes in its place. */
class SerfPropertyTests {

	@Property(tries = 500)
	void everyMessageSurvivesARoundTrip(FuzzedDataProvider data) throws WireException {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		SerfMessage message = drawn.serfMessage();
		byte[] encoded = SerfCodec.encode(message);
		SerfMessage decoded = SerfCodec.decode(encoded);
		assertThat(decoded).usingRecursiveComparison().isEqualTo(message);
		assertThat(SerfCodec.encode(decoded)).isEqualTo(encoded);
	}

	@Property(tries = 300)
	void everyFilterSurvivesARoundTrip(FuzzedDataProvider data) throws WireException {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		SerfMessage.Filter filter = drawn.filter();
		assertThat(SerfCodec.decodeFilter(SerfCodec.encodeFilter(filter))).usingRecursiveComparison().isEqualTo(filter);
	}

	@Property
	void garbageCausesOnlyADecodingError(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		byte[] bytes = drawn.serfGarbage();
		decodeAll(bytes);
	}

	@Property(tries = 500)
	void aTruncatedMessageCausesOnlyADecodingError(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		int cut = draw.between(0, 10_000);
		SerfMessage message = drawn.serfMessage();
		byte[] encoded = SerfCodec.encode(message);
		decodeAll(Arrays.copyOf(encoded, cut % encoded.length));
	}

	@Property(tries = 500)
	void aMessageWithAChangedByteCausesAtMostADecodingError(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		int at = draw.between(0, 10_000);
		byte value = (byte) draw.between(0, 255);
		SerfMessage message = drawn.serfMessage();
		byte[] encoded = SerfCodec.encode(message);
		encoded[at % encoded.length] = value;
		decodeAll(encoded);
	}

	@Property
	@Tag("ci")
	void aMessageCostsNoMoreThan64TimesItsBytes(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		byte[] bytes = drawn.serfGarbage();
		assertThat(Allocations.of(() -> decodeAll(bytes))).isLessThan(64L * bytes.length + 64 * 1024);
	}

	/** In every place where such bytes can stand. */
	private static void decodeAll(byte[] bytes) {
		attempt(() -> SerfCodec.encode(SerfCodec.decode(bytes)));
		attempt(() -> SerfCodec.decodeFilter(bytes));
		attempt(() -> Tags.decode(bytes));
		attempt(() -> CoordinatePayload.decode(bytes));
	}

	private static void attempt(Allocations.Action action) {
		try {
			action.run();
		}
		catch (WireException ex) {
			assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
		}
		catch (Exception ex) {
			throw new AssertionError(ex);
		}
	}

}
