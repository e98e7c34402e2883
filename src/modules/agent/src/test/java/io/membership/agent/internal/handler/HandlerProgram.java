package io.membership.agent.internal.handler;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An event handler that runs on any operating system. The first argument is the file in
 * which it records, and the others are the steps to take. It avoids lambdas and string
 * concatenation, which slow down the start of a JVM.
 */
final class HandlerProgram {

	private final Iterator<String> arguments;

	private final Path file;

	private HandlerProgram(List<String> arguments) {
		this.arguments = arguments.iterator();
		this.file = Path.of(next());
	}

	public static void main(String[] arguments) throws Exception {
		HandlerProgram program = new HandlerProgram(Arrays.asList(arguments));
		while (program.arguments.hasNext()) {
			program.step();
		}
	}

	private void step() throws IOException, InterruptedException {
		String step = next();
		switch (step) {
			case "record" -> record(next(), "\n");
			case "record-event" -> record(next(), " ", System.getenv("SERF_USER_EVENT"), "\n");
			case "record-pid" -> record(Long.toString(ProcessHandle.current().pid()), "\n");
			case "record-variables" -> recordVariables(next());
			case "record-input" -> record(new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
			case "dump-input" -> dump(System.in.readAllBytes());
			case "print" -> System.out.print(next().concat("\n"));
			case "print-error" -> System.err.println(next());
			case "print-input" -> System.in.transferTo(System.out);
			case "sleep" -> Thread.sleep(Long.parseLong(next()));
			case "await-file" -> await(next());
			case "hang" -> await("never");
			case "spawn" -> spawn(next());
			case "exit" -> System.exit(Integer.parseInt(next()));
			default -> throw new IllegalArgumentException(step);
		}
	}

	private String next() {
		return this.arguments.next();
	}

	private void record(String... parts) throws IOException {
		Files.writeString(this.file, String.join("", parts), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	/** Omits the variables that a developer may have set for the Serf CLI. */
	private void recordVariables(String prefix) throws IOException {
		for (Map.Entry<String, String> variable : new TreeMap<>(System.getenv()).entrySet()) {
			if (variable.getKey().startsWith(prefix) && !variable.getKey().startsWith("SERF_RPC_")) {
				record(variable.getKey(), "=", variable.getValue(), "\n");
			}
		}
	}

	/** Records bytes in the format of {@code od -c}. */
	private void dump(byte[] bytes) throws IOException {
		for (int start = 0; start < bytes.length; start += 16) {
			StringBuilder line = new StringBuilder(octal(start, 7));
			for (byte each : Arrays.copyOfRange(bytes, start, Math.min(start + 16, bytes.length))) {
				String text = switch (each) {
					case 0 -> "\\0";
					case '\t' -> "\\t";
					case '\n' -> "\\n";
					default -> (each >= ' ') ? Character.toString(each) : octal(each & 0xff, 3);
				};
				line.append(" ".repeat(4 - text.length())).append(text);
			}
			record(line.toString(), "\n");
		}
		record(octal(bytes.length, 7), "\n");
	}

	private static String octal(int value, int width) {
		String digits = Integer.toOctalString(value);
		return "0".repeat(width - digits.length()).concat(digits);
	}

	/** Also returns when the directory is deleted, so that a test leaves no process. */
	private void await(String name) throws InterruptedException {
		while (Files.exists(this.file.getParent()) && !Files.exists(this.file.resolveSibling(name))) {
			Thread.sleep(20);
		}
	}

	/** Starts a chain of descendants that hang and hold the standard streams open. */
	private void spawn(String generations) throws IOException {
		int left = Integer.parseInt(generations);
		if (left > 0) {
			new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xint",
					"-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"), HandlerProgram.class.getName(),
					this.file.toString(), "record-pid", "spawn", Integer.toString(left - 1), "hang")
				.inheritIO()
				.start();
		}
	}

}
