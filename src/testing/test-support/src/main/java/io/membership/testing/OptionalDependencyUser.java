package io.membership.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** A class with a method that names a type from an optional dependency. */
public class OptionalDependencyUser {

	/**
	 * Returns a copy of this class that sees only the JDK, so that listing its methods
	 * fails.
	 */
	public static Class<?> withoutDependency() {
		try (InputStream file = OptionalDependencyUser.class.getResourceAsStream("OptionalDependencyUser.class")) {
			return new IsolatedLoader().define(file.readAllBytes());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	void use(Dependency dependency) {
	}

	interface Dependency {

	}

	private static final class IsolatedLoader extends ClassLoader {

		IsolatedLoader() {
			super(getPlatformClassLoader());
		}

		Class<?> define(byte[] bytes) {
			return defineClass(null, bytes, 0, bytes.length);
		}

	}

}
