package io.membership.workload;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.ProgramResult;

import static org.assertj.core.api.Assertions.assertThat;

/** An {@link AllModulesApplication} whose resource limits can change while it runs. */
final class LimitedProcess extends ApplicationProcess {

	LimitedProcess(Path logs, Path temporary, String name, Map<String, Object> properties) {
		super(logs, name, AllModulesApplication.class.getName(), classPathOfJars(temporary), properties);
	}

	/** Unlike a deployed jar, a directory needs a descriptor to load each class. */
	private static String classPathOfJars(Path temporary) {
		List<String> jars = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			String jar = entry;
			if (Files.isDirectory(Path.of(entry))) {
				jar = temporary.resolve(jars.size() + ".jar").toString();
				assertThat(ToolProvider.findFirst("jar")
					.orElseThrow()
					.run(System.out, System.err, "c0f", jar, "-C", entry, ".")).isZero();
			}
			jars.add(jar);
		}
		return String.join(File.pathSeparator, jars);
	}

	/**
	 * Runs as {@code nobody}, because the thread limit does not apply to root, but keeps
	 * access to the files of the build.
	 */
	@Override
	protected List<String> launcher() {
		return List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--securebits=+no_setuid_fixup",
				"--inh-caps=+dac_override", "--ambient-caps=+dac_override");
	}

	/** Sets a soft limit, such as {@code nproc}, and returns its previous value. */
	String setLimit(String resource, String value) {
		String previous = prlimit("--" + resource, "--output=SOFT", "--noheadings");
		prlimit("--" + resource + "=" + value + ":");
		return previous;
	}

	/** Runs as the same user, because root lacks CAP_SYS_RESOURCE in many containers. */
	private String prlimit(String... arguments) {
		List<String> command = new ArrayList<>(launcher());
		command.addAll(List.of("prlimit", "--pid=" + process().pid()));
		command.addAll(List.of(arguments));
		ProgramResult result = ProgramResult.of(command.toArray(String[]::new));
		assertThat(result.exitCode()).as(result.output()).isZero();
		return result.output().strip();
	}

	void submit(String command) {
		try {
			process().input().append(command + "\n").flush();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
