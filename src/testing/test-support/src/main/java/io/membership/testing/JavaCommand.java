package io.membership.testing;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands that start a JVM with little CPU time. */
public final class JavaCommand {

	/** The launcher of the JDK that runs the tests. */
	public static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

	private static final String CLASS_PATH = System.getProperty("java.class.path");

	private static final ClassArchive ARCHIVE = new ClassArchive(Path.of("target", "class-archives"), CLASS_PATH);

	private JavaCommand() {
	}

	/**
	 * Returns the command for a JVM with the serial collector, even if
	 * {@code JAVA_TOOL_OPTIONS} selects another one.
	 * @param arguments further options, the main class and its arguments
	 * @return a modifiable list
	 */
	public static List<String> of(String... arguments) {
		List<String> command = new ArrayList<>(List.of(JAVA, "-XX:+UseSerialGC", "-XX:-UseG1GC", "-XX:-UseParallelGC",
				"-XX:-UseShenandoahGC", "-XX:-UseZGC"));
		command.addAll(List.of(arguments));
		return command;
	}

	/**
	 * Returns the command for a small program that needs only the JDK, as a portable
	 * alternative to a shell script.
	 * @param program the main class
	 * @param arguments its arguments
	 */
	public static List<String> ofProgram(Class<?> program, String... arguments) {
		Path classes = Path.of(URI.create(program.getProtectionDomain().getCodeSource().getLocation().toString()));
		List<String> command = of("-Xint", "-XX:-UsePerfData", "-cp", classes.toString(), program.getName());
		command.addAll(List.of(arguments));
		return command;
	}

	/**
	 * Returns the command for one start of a Spring Boot application with the class path
	 * of the tests.
	 * @return a modifiable list, to which the caller adds further options, the main class
	 * and its arguments
	 */
	public static List<String> ofApplication() {
		return ofApplication(CLASS_PATH);
	}

	/**
	 * Returns the command for one start of a Spring Boot application. Only the class path
	 * of the tests starts often enough for a {@link ClassArchive}.
	 */
	static List<String> ofApplication(String classPath) {
		// with the default MetaspaceSize, loading classes causes several full collections
		List<String> command = of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=128m");
		command.addAll(classPath.equals(CLASS_PATH) ? ARCHIVE.jvmOptions() : List.of("-cp", classPath));
		return command;
	}

}
