package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;

import com.code_intelligence.jazzer.driver.FuzzedDataProviderImpl;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs a {@link Property} with generated inputs after each input that Jazzer or another
 * source provides. A pseudorandom generator makes the same inputs in every build, so a
 * build fails because of a change and not by chance.
 */
final class GeneratedInputs implements InvocationInterceptor {

	private static final int MAX_INPUT_BYTES = 8192;

	@Override
	public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> context,
			ExtensionContext extension) throws Throwable {
		Object given = context.getArguments().get(0);
		byte[] seed = (given instanceof byte[] bytes) ? bytes.clone() : new byte[0];
		invocation.proceed();
		if (Boolean.getBoolean("JAZZER_FUZZ")) {
			return;
		}
		Method method = context.getExecutable();
		int tries = Integer.getInteger("property.tries",
				AnnotationSupport.findAnnotation(method, Property.class).orElseThrow().tries());
		if (seed.length > 0) {
			tries = Math.max(1, tries / 50);
		}
		Random random = new Random(31L * method.toString().hashCode() + Arrays.hashCode(seed));
		for (int i = 0; i < tries; i++) {
			invokeTest(method, context.getTarget().orElse(null),
					(seed.length > 0) ? Variations.of(seed, random) : randomInput(random));
		}
	}

	private static void invokeTest(Method method, @Nullable Object target, byte[] input) throws Throwable {
		method.setAccessible(true);
		try {
			if (method.getParameterTypes()[0] == byte[].class) {
				method.invoke(target, input.clone());
			}
			else {
				try (FuzzedDataProviderImpl data = FuzzedDataProviderImpl.withJavaData(input)) {
					method.invoke(target, data);
				}
			}
		}
		catch (InvocationTargetException ex) {
			throw new AssertionError("Failed for the input in " + saveFailedInput(method, input) + ": " + ex.getCause(),
					ex.getCause());
		}
	}

	/** Short inputs are as probable as long ones. */
	private static byte[] randomInput(Random random) {
		byte[] input = new byte[random.nextInt(MAX_INPUT_BYTES >>> random.nextInt(13)) + 1];
		random.nextBytes(input);
		return input;
	}

	private static Path saveFailedInput(Method method, byte[] input) {
		Path file = Path.of("target", "failed-inputs", method.getDeclaringClass().getName(), method.getName(),
				Integer.toHexString(Arrays.hashCode(input)));
		try {
			Files.createDirectories(file.getParent());
			return Files.write(file, input).toAbsolutePath();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
