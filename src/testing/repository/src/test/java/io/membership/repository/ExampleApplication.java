package io.membership.repository;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.ToolProvider;

import io.membership.testing.DocumentExamples;
import io.membership.testing.DocumentExamples.Example;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

import org.springframework.test.context.TestContextManager;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Puts examples of the guides in the package of an application, as a reader would. */
final class ExampleApplication implements AutoCloseable {

	private static final String PACKAGE = "com.example.recipe";

	static final String MAIN_CLASS = PACKAGE + ".Application";

	private static final String MAIN_SOURCE = """
			@org.springframework.boot.autoconfigure.SpringBootApplication
			@org.springframework.scheduling.annotation.EnableScheduling
			class Application {
				public static void main(String[] args) {
					org.springframework.boot.SpringApplication.run(Application.class, args);
				}
			}""";

	private final Path folder;

	private final URLClassLoader loader;

	ExampleApplication(Path folder, String... examples) throws IOException {
		this(folder, "", List.of(examples));
	}

	/** Also compiles the classes that the examples leave to the reader. */
	ExampleApplication(Path folder, String readersSource, List<String> examples) throws IOException {
		this.folder = folder;
		List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-d", folder.toString(),
				"-classpath", classPath(), write("Application", MAIN_SOURCE), write("Readers", readersSource)));
		for (Example example : DocumentExamples.all()) {
			for (String name : examples) {
				if (example.getName().endsWith("/" + name + ".java")) {
					arguments.add(write(name, example.getCharContent(false)));
				}
			}
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
			.isZero();
		this.loader = new URLClassLoader(new URL[] { folder.toUri().toURL() }, getClass().getClassLoader());
	}

	private String write(String name, CharSequence source) throws IOException {
		return Files.writeString(this.folder.resolve(name + ".java"), "package " + PACKAGE + "; " + source).toString();
	}

	String classPath() {
		return this.folder + File.pathSeparator + System.getProperty("java.class.path");
	}

	ClassLoader loader() {
		return this.loader;
	}

	Class<?> type(String name) {
		return ClassUtils.resolveClassName(PACKAGE + "." + name, this.loader);
	}

	/** Runs a printed test class, and returns the number of its tests. */
	long runTests(String name) {
		SummaryGeneratingListener results = new SummaryGeneratingListener();
		ClassLoader original = ClassUtils.overrideThreadContextClassLoader(this.loader);
		try {
			LauncherFactory.create(LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
				.execute(LauncherDiscoveryRequestBuilder.request()
					.selectors(DiscoverySelectors.selectClass(type(name)))
					.enableImplicitConfigurationParameters(false)
					.build(), results);
			new TestContextManager(type(name)).getTestContext().markApplicationContextDirty(null);
		}
		finally {
			Thread.currentThread().setContextClassLoader(original);
		}
		assertThat(results.getSummary().getFailures()).map(Failure::getException).isEmpty();
		return results.getSummary().getTestsSucceededCount();
	}

	@Override
	public void close() throws IOException {
		this.loader.close();
	}

}
