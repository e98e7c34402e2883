package io.membership.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Properties;

/** Reads golden vectors from the test resources. */
public final class GoldenVectors {

	private GoldenVectors() {
	}

	/**
	 * Returns a vector.
	 * @param file the name of a properties file in the folder {@code vectors}, without
	 * its extension
	 * @param name the key of the vector
	 * @return its bytes
	 */
	public static byte[] bytes(String file, String name) {
		try (InputStream in = GoldenVectors.class.getResourceAsStream("/vectors/" + file + ".properties")) {
			Properties vectors = new Properties();
			vectors.load(Objects.requireNonNull(in, file));
			return HexFormat.of().parseHex(Objects.requireNonNull(vectors.getProperty(name), name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
