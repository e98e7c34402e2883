package io.membership.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A row of a module's {@code src/test/resources/advice.txt}: makes a mistake, expects a
 * failure analysis, and starts the application once for each piece of its advice.
 * <p>
 * A line {@code [Analyzer]} starts the rows of a failure analyzer. A row is
 * {@code mistake | description | advice => change | advice => change}, where description
 * and advice are quotes from the analysis. Mistakes and changes are lists of:
 * <ul>
 * <li>{@code name=value}: a property, below {@code membership} unless it starts with
 * {@code spring.}, {@code management.} or a capital letter</li>
 * <li>{@code bean=Name}: registers nested classes of the test</li>
 * <li>{@code hide=name}: removes a class or a resource from the class path</li>
 * <li>{@code file:path=text}: a file in &lt;dir&gt;</li>
 * <li>{@code -name}: removes one of these</li>
 * </ul>
 * In values, {@code ~} is a space, &lt;dir&gt; an empty directory, {@code <tls>} a
 * directory with certificates, {@code <busy>} a port in use, {@code <loopback>} that
 * interface and {@code <long>} 600 letters.
 *
 * @param analyzer the simple name of the failure analyzer
 * @param cells the cells of the row
 */
public record Advice(String analyzer, List<String> cells) {

	/** The table, relative to its module. */
	public static final String TABLE_PATH = "src/test/resources/advice.txt";

	/**
	 * Reads the table of the current module.
	 * @return the rows
	 * @throws IOException if it cannot be read
	 */
	public static List<Advice> rows() throws IOException {
		return rows(Path.of(TABLE_PATH));
	}

	/**
	 * Reads a table.
	 * @param table the file
	 * @return the rows
	 * @throws IOException if it cannot be read
	 */
	public static List<Advice> rows(Path table) throws IOException {
		List<Advice> rows = new ArrayList<>();
		String analyzer = "";
		for (String line : Files.readAllLines(table)) {
			if (line.startsWith("[")) {
				analyzer = line.substring(1, line.length() - 1);
			}
			else if (!line.isBlank() && !line.startsWith("#")) {
				rows.add(new Advice(analyzer, List.of(line.split(" \\| "))));
			}
		}
		return rows;
	}

	/**
	 * Makes the mistake, and follows each piece of advice.
	 * @param test the class whose nested classes are the beans
	 * @param folder an empty directory
	 * @param output the growing output of the process
	 * @param application starts the application with arguments
	 * @throws Exception if the application does not start after a change
	 */
	public void verifyAdviceFixesFailure(Class<?> test, Path folder, CharSequence output,
			Function<String[], AutoCloseable> application) throws Exception {
		assertThat(this.cells).as("a mistake, a description and advice").hasSizeGreaterThan(2);
		try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Map<String, String> values = Map.of("<busy>", String.valueOf(busy.getLocalPort()), "<tls>",
					"file:" + TestCertificates.MEMBER.writeTo(folder.resolve("tls")), "<long>", "x".repeat(600),
					"<loopback>", NetworkInterface.getByInetAddress(busy.getInetAddress()).getName(), "~", " ");
			Launcher launcher = new Launcher(test, folder, values, application);
			String mistake = this.cells.get(0);
			int before = output.length();
			assertThatThrownBy(() -> launcher.start(mistake));
			String report = output.toString().substring(before);
			assertThat(report).containsSubsequence("APPLICATION FAILED TO START", "Description:", this.cells.get(1),
					"Action:");
			for (String cell : this.cells.subList(2, this.cells.size())) {
				String[] advice = cell.split(" => ", 2);
				assertThat(report.substring(report.lastIndexOf("Action:"))).contains(advice[0]);
				launcher.start(mistake + " " + advice[1]);
			}
		}
	}

	@Override
	public String toString() {
		return this.cells.get(0);
	}

	private record Launcher(Class<?> testClass, Path folder, Map<String, String> placeholderValues,
			Function<String[], AutoCloseable> application) {

		void start(String settings) throws Exception {
			Path directory = Files.createTempDirectory(this.folder, "run");
			Map<String, String> all = parseSettings("spring.main.banner-mode=off spring.main.web-application-type=none "
					+ "bind-address=127.0.0.1 bind-port=0 " + settings.replace("<dir>", directory.toString()));
			String hidden = all.remove("hide");
			List<String> arguments = new ArrayList<>();
			for (Map.Entry<String, String> setting : all.entrySet()) {
				String name = setting.getKey();
				if (name.startsWith("file:")) {
					Path file = directory.resolve(name.substring("file:".length()));
					Files.createDirectories(file.getParent());
					Files.writeString(file, setting.getValue());
				}
				else if (name.equals("bean")) {
					arguments.add("--spring.main.sources="
							+ setting.getValue().replaceAll("\\w+", this.testClass.getName() + "\\$$0"));
				}
				else {
					arguments
						.add((name.matches("(spring\\.|management\\.|[A-Z]).*") ? "--" : "--membership.") + setting);
				}
			}
			ClassLoader original = Thread.currentThread().getContextClassLoader();
			Thread.currentThread()
				.setContextClassLoader((hidden != null) ? classLoaderHiding(hidden, original) : original);
			try {
				this.application.apply(arguments.toArray(String[]::new)).close();
			}
			finally {
				Thread.currentThread().setContextClassLoader(original);
			}
		}

		private Map<String, String> parseSettings(String settings) {
			Map<String, String> all = new LinkedHashMap<>();
			for (String setting : settings.split(" +", -1)) {
				if (setting.startsWith("-")) {
					assertThat(all.remove(setting.substring(1))).as(setting).isNotNull();
				}
				else {
					String[] parts = setting.split("=", 2);
					all.put(parts[0], parts[1]);
					this.placeholderValues.forEach(
							(name, value) -> all.computeIfPresent(parts[0], (key, text) -> text.replace(name, value)));
				}
			}
			return all;
		}

		private static ClassLoader classLoaderHiding(String hidden, ClassLoader parent) {
			return new ClassLoader(parent) {

				@Override
				protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
					if (name.equals(hidden)) {
						throw new ClassNotFoundException(name);
					}
					return super.loadClass(name, resolve);
				}

				@Override
				public @Nullable URL getResource(String name) {
					return name.equals(hidden) ? null : super.getResource(name);
				}

			};
		}

	}

}
