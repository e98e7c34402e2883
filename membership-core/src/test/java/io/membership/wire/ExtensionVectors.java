package io.membership.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Properties;

/** The golden vectors of the protocol extensions. */
public final class ExtensionVectors {

	/** The run id that the vectors use. */
	public static final long RUN = 1_700_000_000_000L;

	private ExtensionVectors() {
	}

	public static byte[] bytes(String name) {
		try (InputStream in = ExtensionVectors.class.getResourceAsStream("/vectors/extensions.properties")) {
			Properties vectors = new Properties();
			vectors.load(in);
			return HexFormat.of().parseHex(vectors.getProperty(name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Decodes a vector in its packet form. */
	public static Message packet(String name) throws WireException {
		byte[] bytes = bytes(name);
		return MessageCodec.decode(bytes, 0, bytes.length);
	}

	/** Decodes a vector in its stream form. */
	public static Message stream(String name) throws WireException {
		byte[] bytes = bytes(name);
		return MessageCodec.decodeStream(bytes, 0, bytes.length);
	}

}
