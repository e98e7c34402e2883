package io.membership.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TestProcessTests {

	@TempDir
	private Path folder;

	private TestProcess process;

	@AfterEach
	void end() {
		this.process.close();
	}

	@Test
	void aWaitFailsImmediatelyWithTheLogOfAProgramThatHasExited() {
		this.process = start("exit", "3", "address taken");
		assertThatExceptionOfType(TerminalFailureException.class)
			.isThrownBy(() -> Eventually.await("something else").until(() -> false))
			.havingCause()
			.withMessageContaining("'program'")
			.withMessageContaining("exit code 3")
			.withMessageContaining("address taken");
	}

	@Test
	void aProgramThatTheTestStopsDoesNotCountAsAFailure() {
		this.process = start("wait");
		this.process.kill();
		assertThat(this.process.isAlive()).isFalse();
		Eventually.await("nothing").until(() -> true);
	}

	@Test
	void childProcessesEndWithTheirParent() {
		this.process = start(Stream.concat(Stream.of("spawn"), JavaCommand.ofProgram(Program.class, "wait").stream())
			.toArray(String[]::new));
		Eventually.await("the child").until(() -> log().endsWith("\n"));
		ProcessHandle child = ProcessHandle.of(Long.parseLong(log().strip())).orElseThrow();
		this.process.kill();
		assertThat(child.isAlive() && child.info().command().isPresent()).isFalse();
	}

	@Test
	void anExpectedExitDoesNotCountAsAFailure() {
		this.process = start("exit", "4", "done");
		assertThat(this.process.awaitExit()).isEqualTo(4);
		Eventually.await("nothing").until(() -> true);
	}

	@Test
	void theLogCoversOnlyTheLastStart() {
		start("exit", "0", "first").awaitExit();
		this.process = start("exit", "0", "second");
		this.process.awaitExit();
		assertThat(log()).isEqualTo("second\n");
	}

	@Test
	void aConversationUsesTheStandardStreamsAndErrorsGoToTheLog() throws IOException {
		this.process = TestProcess.startInteractive("program", this.folder.resolve("log"),
				JavaCommand.ofProgram(Program.class, "talk"));
		this.process.input().append("hello\n").flush();
		assertThat(this.process.output().readLine()).isEqualTo("heard hello");
		this.process.awaitExit();
		assertThat(log()).isEqualTo("trouble\n");
	}

	private TestProcess start(String... arguments) {
		return TestProcess.start("program", this.folder.resolve("log"),
				JavaCommand.ofProgram(Program.class, arguments));
	}

	/** Returns the log without the JVM's note about {@code JAVA_TOOL_OPTIONS}. */
	private String log() {
		return this.process.log().replaceAll(".*Picked up .*\\R", "");
	}

	static final class Program {

		public static void main(String[] args) throws Exception {
			switch (args[0]) {
				case "exit" -> {
					System.out.print(args[2] + "\n");
					System.exit(Integer.parseInt(args[1]));
				}
				case "spawn" -> {
					Process child = new ProcessBuilder(List.of(args).subList(1, args.length)).start();
					System.out.print(child.pid() + "\n");
					child.waitFor();
				}
				case "talk" -> {
					System.out.println("heard " + new BufferedReader(new InputStreamReader(System.in)).readLine());
					System.err.print("trouble\n");
				}
				default -> Thread.sleep(1_000_000);
			}
		}

	}

}
