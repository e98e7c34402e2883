package io.membership.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Fails a test during which this library logs an ERROR line that is not an
 * {@link ExpectedError}. Applies to every module that uses Spring Boot. Reads the
 * console, because Spring Boot removes all appenders when an application starts.
 */
public final class UnexpectedErrors implements AfterEachCallback, AfterAllCallback {

	/** Matches the layouts of Logback and Spring Boot, which abbreviate the logger. */
	private static final Pattern LIBRARY_ERROR_LINE = Pattern
		.compile("\\bERROR +(\\d+ --- )?(\\[.*?\\] +)*(io?\\.membership|i\\.m)\\.");

	private static final boolean SPRING_BOOT_PRESENT = UnexpectedErrors.class
		.getResource("/org/springframework/boot/SpringApplication.class") != null;

	private static final int MAX_LINES = 1000;

	private static final List<String> loggedErrors = new ArrayList<>();

	/** Receives console output; Logback writes each event in one piece. */
	static void onConsoleOutput(String text) {
		if (SPRING_BOOT_PRESENT && text.contains("ERROR")) {
			synchronized (loggedErrors) {
				text.lines()
					.filter(LIBRARY_ERROR_LINE.asPredicate())
					.limit(MAX_LINES - loggedErrors.size())
					.forEach(loggedErrors::add);
			}
		}
	}

	@Override
	public void afterEach(ExtensionContext context) {
		List<String> expected = Stream.of(context.getTestMethod(), context.getTestClass())
			.flatMap((element) -> AnnotationSupport.findAnnotation(element, ExpectedError.class).stream())
			.flatMap((annotation) -> Stream.of(annotation.value()))
			.toList();
		synchronized (loggedErrors) {
			List<String> unexpected = loggedErrors.stream()
				.filter((line) -> expected.stream().noneMatch(line::contains))
				.toList();
			loggedErrors.clear();
			if (!unexpected.isEmpty()) {
				throw new AssertionError("Fix the cause of these lines, or add @ExpectedError: " + unexpected);
			}
		}
	}

	@Override
	public void afterAll(ExtensionContext context) {
		afterEach(context);
	}

}
