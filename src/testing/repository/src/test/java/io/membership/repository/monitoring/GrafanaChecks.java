package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the scripts of {@code src/testing/grafana}, which check dashboards with Grafana's
 * npm packages. The packages are installed below {@code target}.
 */
final class GrafanaChecks {

	private static final Path SOURCES = PrometheusQuery.GRAFANA_FOLDER.resolve("../../testing/grafana");

	private static final Path FOLDER = Path.of("target", "grafana").toAbsolutePath();

	private GrafanaChecks() {
	}

	static ProgramResult types(Path dashboards) throws IOException {
		return run("check-types.js", dashboards.toString());
	}

	static ProgramResult transformations(Path dashboards, String prometheus, long time) throws IOException {
		return run("check-transformations.js", dashboards.toString(), prometheus, Long.toString(time));
	}

	private static synchronized ProgramResult run(String... arguments) throws IOException {
		Files.createDirectories(FOLDER);
		try (FileChannel shared = FileChannel.open(FOLDER.resolve("lock"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE)) {
			// other test JVMs use the same folder; closing the channel releases the lock
			shared.lock();
			install();
			List<String> command = new ArrayList<>(List.of("node", "--no-warnings"));
			command.addAll(List.of(arguments));
			return execute(command);
		}
	}

	private static void install() throws IOException {
		try (Stream<Path> files = Files.list(SOURCES)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Files.copy(file, FOLDER.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
		Path wanted = FOLDER.resolve("package-lock.json");
		Path installed = FOLDER.resolve("node_modules/installed-lock.json");
		if (!Files.exists(installed) || Files.mismatch(wanted, installed) >= 0) {
			ProgramResult result = execute(List.of("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund"));
			assertThat(result.exitCode()).as(result::output).isZero();
			Files.copy(wanted, installed);
		}
	}

	private static ProgramResult execute(List<String> command) {
		return ProgramResult.of(new ProcessBuilder(command).directory(FOLDER.toFile()).redirectErrorStream(true));
	}

}
