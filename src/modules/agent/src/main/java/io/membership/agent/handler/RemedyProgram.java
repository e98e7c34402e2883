package io.membership.agent.handler;

import java.io.IOException;
import java.util.List;

import io.membership.ClusterMember;
import io.membership.Internal;

/**
 * Runs an external program for a remediation step, with the same command syntax,
 * environment filtering and timeout as an event handler.
 */
@Internal
public final class RemedyProgram {

	private final List<String> command;

	private final EventHandlerSettings settings;

	private final ProgramEnvironment environment;

	/**
	 * Creates a program.
	 * @param script the program and its arguments
	 * @param settings the shell, timeout and environment to use
	 * @throws IllegalArgumentException if the script cannot be parsed
	 */
	public RemedyProgram(String script, EventHandlerSettings settings) {
		this.command = Handler.command(script, settings);
		this.settings = settings;
		this.environment = new ProgramEnvironment(System.getenv(), settings.environment());
	}

	/**
	 * Runs the program and waits for it to exit.
	 * @param step the name of the step
	 * @param member the member to remediate
	 * @param selfName the name of the local member
	 * @throws IOException if the program cannot be started, times out or exits with a
	 * non-zero code
	 * @throws InterruptedException if interrupted while waiting
	 */
	public void run(String step, ClusterMember member, String selfName) throws IOException, InterruptedException {
		Invocation invocation = Invocation.ofRemedy(step, member, selfName);
		ProgramRun.Result result = ProgramRun.start(this.command, this.environment.with(invocation.environment()))
			.await(invocation.input(), this.settings.timeout());
		Integer exitCode = result.exitCode();
		if (exitCode == null) {
			throw new IOException("killed, because it took longer than " + this.settings.timeout());
		}
		if (exitCode != 0) {
			List<String> errors = result.errors().text().lines().filter((line) -> !line.isBlank()).toList();
			throw new IOException(
					"exit code " + exitCode + (errors.isEmpty() ? "" : ": " + errors.get(errors.size() - 1)));
		}
	}

}
