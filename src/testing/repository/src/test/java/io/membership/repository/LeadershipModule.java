package io.membership.repository;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import io.membership.spring.internal.metrics.MeterDefinition;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.mockito.Mockito;

import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.ThrowingSupplier;

/**
 * Reads the build output of the leadership module, which the sample does not include. The
 * reactor builds it earlier, as a test dependency of the test starter.
 */
public final class LeadershipModule {

	private static final Path CLASSES = Path.of(System.getProperty("basedir", "."),
			"../../modules/leadership/target/classes");

	private static final ClassLoader LOADER = ThrowingSupplier.of(LeadershipModule::classLoader).get();

	private LeadershipModule() {
	}

	static Path metadata() {
		return CLASSES.resolve("META-INF/spring-configuration-metadata.json");
	}

	/** Returns a loader of the module's classes and those of the sample. */
	static URLClassLoader classLoader() throws IOException {
		return new URLClassLoader(new URL[] { CLASSES.toUri().toURL() }, LeadershipModule.class.getClassLoader());
	}

	/**
	 * Creates the module's real meters on top of stubs, because Ratis cannot run in
	 * virtual time.
	 * @param voter whether the member is a voter
	 * @param state the results of the stubbed methods, by method name
	 */
	public static MeterBinder createMeters(boolean voter, Supplier<Map<String, Object>> state) {
		Constructor<?> constructor = load("actuate.LeadershipMeters").getConstructors()[0];
		return (MeterBinder) BeanUtils.instantiateClass(constructor, stub("session.Candidacies", state),
				voter ? Optional.of(stub("voter.VoterRunner", state)) : Optional.empty(),
				stub("voter.StandaloneVoter", state), stub("consensus.ConsensusEngine", state), Tags.empty());
	}

	private static Object stub(String type, Supplier<Map<String, Object>> state) {
		return Mockito.mock(load(type), Mockito.withSettings().stubOnly().defaultAnswer((call) -> {
			String method = call.getMethod().getName();
			return method.equals("status") ? stub("consensus.ConsensusVoter$Status", state)
					: state.get().getOrDefault(method, Mockito.RETURNS_DEFAULTS.answer(call));
		}));
	}

	private static Class<?> load(String type) {
		return ClassUtils.resolveClassName("io.membership.leadership.internal." + type, LOADER);
	}

	@SuppressWarnings("unchecked")
	static List<MeterDefinition> meters() {
		return (List<MeterDefinition>) Objects
			.requireNonNull(ReflectionTestUtils.getField(load("actuate.LeadershipMeterDefinitions"), "ALL"));
	}

}
