package io.membership.compatibility;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The usual kinds of Java, Lombok and Kotlin classes, in {@code src/test/payloads}. */
@Tag("ci")
class PayloadTests {

	/** The classes that are refused, with the fields that the refusal names. */
	private static final Map<String, String> REFUSED = Map.of("ParameterNamedAfterField", "[isActive, isKnown]",
			"LombokValueWithAcronym", "[isVIP]", "PrivateConstructor", "[isActive]", "LombokValueWithFactory",
			"[isActive]", "HandWrittenBuilder", "[isActive]", "LombokValue", "[isActive]", "LombokWithoutSetters",
			"[isActive]", "LombokBuilder", "[isActive]", "LombokSubclass", "[isActive]");

	private static URLClassLoader loader;

	private static List<Object> table;

	/** Takes a payload, and whether a mix-in adds {@code @JsonProperty} to its flags. */
	private static BiFunction<Object, Boolean, Object> roundTrip;

	@BeforeAll
	@SuppressWarnings("unchecked") // The class is compiled only here.
	static void compile(@TempDir Path classes) throws Exception {
		String classPath = classes + File.pathSeparator
				+ Applications.select("kotlin", (jar) -> !jar.startsWith("kotlin-compiler"));
		Compilers.kotlin("src/test/payloads/KotlinPayloads.kt", classPath, classes);
		Compilers.lombok("src/test/payloads/Payloads.java", classPath, classes);
		List<URL> urls = new ArrayList<>();
		for (String entry : classPath.split(File.pathSeparator)) {
			urls.add(Path.of(entry).toUri().toURL());
		}
		loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
		// Jackson looks for its Kotlin module with the class loader of the thread.
		ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(loader);
		try {
			Object payloads = loader.loadClass("payloads.Payloads").getConstructor().newInstance();
			table = ((Supplier<List<Object>>) payloads).get();
			roundTrip = (BiFunction<Object, Boolean, Object>) payloads;
		}
		finally {
			Thread.currentThread().setContextClassLoader(previous);
		}
	}

	@AfterAll
	static void closeTheLoader() throws IOException {
		if (loader != null) {
			loader.close();
		}
	}

	static Stream<Named<Object>> payloads() {
		return table.stream().map((payload) -> Named.of(payload.getClass().getSimpleName(), payload));
	}

	static Stream<Named<Object>> ordinaryPayloads() {
		return payloads().filter((payload) -> !REFUSED.containsKey(payload.getName()));
	}

	static Stream<Named<Object>> refusedPayloads() {
		return payloads().filter((payload) -> REFUSED.containsKey(payload.getName()));
	}

	@ParameterizedTest
	@MethodSource("ordinaryPayloads")
	void anOrdinaryPayloadArrivesEqual(Object sent) {
		assertEqualFields(sent, roundTrip.apply(sent, false));
	}

	@ParameterizedTest
	@MethodSource("refusedPayloads")
	void aRefusedPayloadArrivesEqualOnceItsFieldsAreAnnotated(Object sent) {
		assertThatIllegalArgumentException().isThrownBy(() -> roundTrip.apply(sent, false))
			.withMessageContainingAll(REFUSED.get(sent.getClass().getSimpleName()), "@JsonProperty", "mix-in");
		assertEqualFields(sent, roundTrip.apply(sent, true));
	}

	private static void assertEqualFields(Object sent, Object received) {
		ReflectionUtils.doWithFields(sent.getClass(), (field) -> {
			ReflectionUtils.makeAccessible(field);
			// A field at its default value would look equal even if it were lost.
			assertThat(field.get(sent)).as("%s", field).isNotIn(null, false, 0, 0L, 0.0, "", List.of());
			assertThat(field.get(received)).as("%s", field).isEqualTo(field.get(sent));
		}, (field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().endsWith("$delegate"));
	}

}
