package io.membership.agent.internal;

import java.util.List;
import java.util.Map;

import io.membership.internal.wire.WireBytes;
import io.membership.internal.wire.WireDrop;
import io.membership.internal.wire.WireException;
import io.membership.internal.wire.msgpack.MsgpackReader;
import io.membership.internal.wire.msgpack.MsgpackType;
import io.membership.internal.wire.msgpack.StructReader;

/**
 * Reads the header or body of an RPC request. Commands read only the fields that they
 * need, in any order, so a struct must be a map; the array form is rejected.
 */
final class IpcFields {

	private final StructReader fields;

	private IpcFields(StructReader fields) {
		this.fields = fields;
	}

	/** Returns the fields of a command without a body. */
	static IpcFields none() {
		return new IpcFields(StructReader.EMPTY);
	}

	/**
	 * Reads a struct.
	 * @param value the bytes of one complete msgpack value
	 * @return its fields
	 * @throws WireException if the value is not a struct
	 */
	static IpcFields read(byte[] value) throws WireException {
		if (MsgpackType.of(value[0]) == MsgpackType.ARRAY) {
			throw new WireException(WireDrop.MALFORMED, "malformed request: not a map");
		}
		return new IpcFields(new MsgpackReader(value, 0, value.length).struct());
	}

	String text(String name) throws WireException {
		return this.fields.text(name);
	}

	byte[] bytes(String name) throws WireException {
		return WireBytes.orEmpty(this.fields.bytes(name));
	}

	boolean bool(String name) throws WireException {
		return this.fields.bool(name);
	}

	long signed(String name, long min, long max) throws WireException {
		return this.fields.integer(name, min, max);
	}

	long unsigned(String name) throws WireException {
		return this.fields.u64(name);
	}

	List<String> texts(String name) throws WireException {
		return this.fields.texts(name);
	}

	Map<String, String> textMap(String name) throws WireException {
		return this.fields.textMap(name);
	}

}
