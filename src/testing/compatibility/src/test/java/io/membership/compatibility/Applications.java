package io.membership.compatibility;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.TestProcess;

/**
 * The applications of a test, each in a process of its own and members of one cluster.
 * Their logs are in {@code target/applications}.
 */
final class Applications implements AutoCloseable {

	private final Deque<ApplicationProcess> processes = new ArrayDeque<>();

	/**
	 * Starts an application and waits until it is ready.
	 * @param classPath the profile of the POM that declares its class path
	 * @param application its main class
	 * @param properties its properties
	 * @param jvmOptions options of its JVM
	 */
	ApplicationProcess start(String classPath, Class<?> application, Map<String, Object> properties,
			String... jvmOptions) {
		ApplicationProcess process = launch(classPath, application, properties, jvmOptions);
		process.awaitReady();
		return process;
	}

	/**
	 * Starts an application that may fail.
	 * @param classPath the profile of the POM that declares its class path
	 * @param application its main class
	 * @param properties its properties
	 * @param jvmOptions options of its JVM
	 */
	ApplicationProcess launch(String classPath, Class<?> application, Map<String, Object> properties,
			String... jvmOptions) {
		try {
			return launch(classPath, read(classPath), application.getName(), properties, jvmOptions);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Starts an application that may fail, with a class path that no profile declares.
	 */
	ApplicationProcess launch(String name, String classPath, String mainClass, Map<String, Object> properties,
			String... jvmOptions) {
		Map<String, Object> all = new HashMap<>(Map.of("spring.application.name", "app-" + this.processes.size(),
				"management.endpoints.web.exposure.include", "*"));
		if (!this.processes.isEmpty()) {
			all.put("membership.join", this.processes.getFirst().address());
		}
		all.putAll(properties);
		try {
			Path logs = TestProcess.newLogFolder("applications");
			ApplicationProcess process = new ApplicationProcess(logs, name + "-" + this.processes.size(), mainClass,
					classPath, all) {
				@Override
				protected List<String> jvmOptions() {
					return List.of(jvmOptions);
				}
			};
			this.processes.add(process);
			process.launch();
			return process;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the class path that the build has resolved, and these applications. */
	static String read(String classPath) throws IOException {
		return Path.of("target", "classes").toAbsolutePath() + File.pathSeparator
				+ Files.readString(Path.of("target", "class-paths", classPath + ".txt"));
	}

	/** Returns the entries of a class path whose file names match. */
	static String select(String classPath, Predicate<String> fileName) throws IOException {
		return Stream.of(read(classPath).split(File.pathSeparator))
			.filter((entry) -> fileName.test(new File(entry).getName()))
			.collect(Collectors.joining(File.pathSeparator));
	}

	/** Returns the lines in which a JVM or an application warns. */
	static List<String> warnings(ApplicationProcess application) {
		return application.log()
			.lines()
			.filter((line) -> line.contains("WARN") || line.contains(" ERROR ") || line.contains("Exception"))
			.toList();
	}

	@Override
	public void close() {
		this.processes.forEach(ApplicationProcess::close);
	}

}
