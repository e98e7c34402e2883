package io.membership.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

import io.membership.testing.JavaCommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * Compiles test sources in a separate process, so that the build needs no plugin for
 * them.
 */
final class Compilers {

	private Compilers() {
	}

	static void kotlin(String source, String classPath, Path classes) throws IOException, InterruptedException {
		run(classes, JavaCommand.JAVA, "-XX:TieredStopAtLevel=1", "-cp", Applications.read("kotlin"),
				"org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", "-no-stdlib", "-no-reflect", "-jvm-target", "25", "-cp",
				classPath, "-d", classes.toString(), source);
	}

	static void lombok(String source, String classPath, Path classes) throws IOException, InterruptedException {
		run(classes, JavaCommand.JAVA, "-XX:TieredStopAtLevel=1", "com.sun.tools.javac.Main", "-parameters",
				"-processorpath", Applications.select("kotlin", (jar) -> jar.startsWith("lombok")), "-cp", classPath,
				"-d", classes.toString(), source);
	}

	private static void run(Path classes, String... command) throws IOException, InterruptedException {
		File log = classes.resolve("compiler.log").toFile();
		Process compiler = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start();
		assertThat(compiler.waitFor()).as(() -> contentOf(log)).isZero();
	}

}
