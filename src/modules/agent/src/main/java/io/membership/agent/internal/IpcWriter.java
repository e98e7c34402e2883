package io.membership.agent.internal;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import io.membership.internal.spi.msgpack.MsgpackWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes the msgpack dialect of Serf's agent: str for text, bin for bytes, nil for
 * missing values, and signed integers in signed formats. The caller writes the keys of a
 * struct in alphabetical order.
 */
final class IpcWriter {

	private final MsgpackWriter out = new MsgpackWriter();

	/** Writes the header of a response or a record. */
	static IpcWriter header(long seq, String error) {
		return new IpcWriter().map(2).key("Error").text(error).key("Seq").unsigned(seq);
	}

	IpcWriter map(int entries) {
		this.out.mapHeader(entries);
		return this;
	}

	IpcWriter array(int elements) {
		this.out.arrayHeader(elements);
		return this;
	}

	IpcWriter key(String name) {
		return text(name);
	}

	IpcWriter text(String text) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		if (bytes.length < 32) {
			this.out.writeFormatAndNumber(0xa0 | bytes.length, 0, 0);
		}
		else {
			header(bytes.length, 0xd9);
		}
		this.out.raw(bytes);
		return this;
	}

	/** Writes bytes; an empty array becomes nil, as in a Go program. */
	IpcWriter bytes(byte[] bytes) {
		if (bytes.length == 0) {
			return nil();
		}
		header(bytes.length, 0xc4);
		this.out.raw(bytes);
		return this;
	}

	/**
	 * Writes a length in 8, 16 or 32 bits. In msgpack, the format codes for 16 and 32
	 * bits directly follow the one for 8 bits.
	 */
	private void header(int length, int format8) {
		if (length <= 0xff) {
			this.out.writeFormatAndNumber(format8, length, Byte.BYTES);
		}
		else if (length <= 0xffff) {
			this.out.writeFormatAndNumber(format8 + 1, length, Short.BYTES);
		}
		else {
			this.out.writeFormatAndNumber(format8 + 2, length, Integer.BYTES);
		}
	}

	IpcWriter nil() {
		this.out.nil();
		return this;
	}

	IpcWriter bool(boolean value) {
		this.out.bool(value);
		return this;
	}

	IpcWriter decimal(double value) {
		this.out.decimal(value);
		return this;
	}

	/** Writes all 64 bits of an unsigned integer. */
	IpcWriter unsigned(long value) {
		this.out.unsigned64(value);
		return this;
	}

	/**
	 * Writes a signed integer in a signed format, even where an unsigned one is shorter.
	 */
	IpcWriter signed(long value) {
		if (value <= Byte.MAX_VALUE) {
			this.out.integer(value);
		}
		else if (value <= Short.MAX_VALUE) {
			this.out.writeFormatAndNumber(0xd1, value, Short.BYTES);
		}
		else if (value <= Integer.MAX_VALUE) {
			this.out.writeFormatAndNumber(0xd2, value, Integer.BYTES);
		}
		else {
			this.out.writeFormatAndNumber(0xd3, value, Long.BYTES);
		}
		return this;
	}

	/** Writes a map of texts, in its iteration order. */
	IpcWriter textMap(Map<String, String> texts) {
		map(texts.size());
		texts.forEach((name, value) -> key(name).text(value));
		return this;
	}

	/** Writes a map of counts, in its iteration order. */
	IpcWriter countMap(@Nullable Map<String, Integer> counts) {
		if (counts == null) {
			return nil();
		}
		map(counts.size());
		counts.forEach((name, value) -> key(name).signed(value));
		return this;
	}

	byte[] toBytes() {
		return this.out.toByteArray();
	}

}
