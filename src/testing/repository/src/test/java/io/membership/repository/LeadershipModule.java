package io.membership.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import io.membership.spring.internal.metrics.MeterDefinition;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * Reads the build output of the leadership module, which the sample does not include. The
 * reactor builds it earlier, as a test dependency of the test starter.
 */
final class LeadershipModule {

	private static final Path CLASSES = Path.of(System.getProperty("basedir", "."),
			"../../modules/leadership/target/classes");

	private LeadershipModule() {
	}

	static Path metadata() {
		return CLASSES.resolve("META-INF/spring-configuration-metadata.json");
	}

	/** Returns a loader of the module's classes and those of the sample. */
	static URLClassLoader classLoader() throws IOException {
		return new URLClassLoader(new URL[] { CLASSES.toUri().toURL() }, LeadershipModule.class.getClassLoader());
	}

	@SuppressWarnings("unchecked")
	static List<MeterDefinition> meters() {
		try (URLClassLoader loader = classLoader()) {
			Class<?> type = ClassUtils
				.resolveClassName("io.membership.leadership.internal.actuate.LeadershipMeterDefinitions", loader);
			return (List<MeterDefinition>) Objects.requireNonNull(ReflectionTestUtils.getField(type, "ALL"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
