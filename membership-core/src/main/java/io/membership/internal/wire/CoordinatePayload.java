package io.membership.internal.wire;

import java.util.List;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import io.membership.internal.spi.msgpack.StructReader;
import org.jspecify.annotations.Nullable;

/**
 * A network coordinate (Vivaldi with height and adjustment), as Serf puts it into the
 * payload of memberlist's acks. Numbers are as received: the user must check that they
 * are finite, and as many as in this member's own coordinate.
 *
 * @param vec position in seconds, 8 numbers in Serf; belongs to the record, do not modify
 * it
 * @param error uncertainty of the position, without unit
 * @param adjustment correction added to distances, in seconds
 * @param height distance from the plane, in seconds
 */
public record CoordinatePayload(double[] vec, double error, double adjustment, double height) {

	private static final int VERSION = 1;

	/**
	 * Encodes the payload of an ack.
	 * @return version and coordinate
	 */
	public byte[] encode() {
		MsgpackWriter out = MsgpackWriter.forType(VERSION);
		out.struct()
			.decimal("Adjustment", this.adjustment)
			.decimal("Error", this.error)
			.decimal("Height", this.height)
			.field("Vec")
			.arrayHeader(this.vec.length);
		for (double component : this.vec) {
			out.decimal(component);
		}
		return out.toByteArray();
	}

	/**
	 * Decodes the payload of an ack.
	 * @return the coordinate, or {@code null} if the payload is missing or has another
	 * version
	 * @throws WireException if it is malformed
	 */
	public static @Nullable CoordinatePayload decode(byte @Nullable [] payload) throws WireException {
		if (payload == null || payload.length == 0 || payload[0] != VERSION) {
			return null;
		}
		StructReader fields = new MsgpackReader(payload, 1, payload.length).struct();
		List<Double> components = fields.field("Vec", (in) -> in.list(MsgpackReader::decimal), List.of());
		double[] vec = components.stream().mapToDouble(Double::doubleValue).toArray();
		return new CoordinatePayload(vec, fields.decimal("Error"), fields.decimal("Adjustment"),
				fields.decimal("Height"));
	}

}
