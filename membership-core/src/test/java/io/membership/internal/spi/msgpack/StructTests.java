package io.membership.internal.spi.msgpack;

import java.util.HexFormat;
import java.util.List;

import io.membership.internal.spi.WireException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class StructTests {

	private final MsgpackWriter out = new MsgpackWriter();

	@Test
	void nestedStructsCountTheirFieldsSeparately() {
		StructWriter outer = this.out.struct();
		outer.field("B").struct().u8("X", 2).u8("Y", 1).u8("Z", 0);
		outer.text("a", "n");
		assertThat(written()).isEqualTo("82" + "a142" + "83a15802a15901a15a00" + "a161a16e");
	}

	@Test
	void onlyOptionalFieldsAreOmittedWhenEmpty() {
		this.out.struct()
			.optionalText("a", "")
			.optionalU16("b", 0)
			.optionalBytes("c", new byte[0])
			.text("d", "")
			.u16("e", 0)
			.bytes("f", null);
		assertThat(written()).isEqualTo("83" + "a164a0" + "a16500" + "a166c0");
	}

	@Test
	void aNumberOutOfRangeIsRejectedWithItsName() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.out.struct().u8("Y", 256))
			.withMessage("Y 256 is not between 0 and 255");
	}

	@Test
	void aSixteenthFieldDoesNotCorruptTheHeader() {
		StructWriter fields = this.out.struct();
		for (int i = 0; i < 15; i++) {
			fields.bool("f" + i, true);
		}
		assertThatIllegalStateException().isThrownBy(() -> fields.bool("last", true));
	}

	@Test
	void anArrayHasTheFieldsInDeclarationOrder() throws WireException {
		assertThat(points("93" + "920102" + "93030405" + "9106")).containsExactly(new Point(1, 2), new Point(3, 4),
				new Point(6, 0));
	}

	@Test
	void aFieldIsFoundAnywhereInAMap() throws WireException {
		assertThat(points("91" + "83" + "a15802" + "a15ac3" + "a15901")).containsExactly(new Point(1, 2));
	}

	@Test
	void missingAndNilFieldsAreZero() throws WireException {
		assertThat(points("94" + "920102" + "80" + "c0" + "82a15807a159c0")).containsExactly(new Point(1, 2),
				new Point(0, 0), new Point(0, 0), new Point(0, 7));
	}

	@Test
	void theLastOfRepeatedFieldsWinsButAllAreChecked() throws WireException {
		assertThat(points("91" + "82" + "a15801" + "a15802")).containsExactly(new Point(0, 2));
		assertThatExceptionOfType(WireException.class).isThrownBy(() -> points("91" + "82" + "a158a0" + "a15802"));
	}

	private String written() {
		return HexFormat.of().formatHex(this.out.toByteArray());
	}

	private static List<Point> points(String hex) throws WireException {
		byte[] bytes = HexFormat.of().parseHex(hex);
		return new MsgpackReader(bytes, 0, bytes.length).list((in) -> {
			StructReader fields = in.struct();
			return new Point(fields.u8("Y"), fields.i32("X"));
		});
	}

	record Point(int y, int x) {
	}

}
