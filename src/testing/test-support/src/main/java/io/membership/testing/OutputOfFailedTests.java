package io.membership.testing;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Captures the standard streams of tests, and prints the captured text only for a failed
 * test: the output of its class outside of tests, the output of the test, the end of the
 * log of each {@link TestProcess}, the shift of the seeds, and the stack trace.
 * Registered as a test listener.
 */
public final class OutputOfFailedTests implements TestExecutionListener {

	/** Gives every simulation other random numbers than its seed alone. */
	public static final String SHIFT_PROPERTY = "io.membership.testing.shift";

	private final BoundedBuffer classOutput = new BoundedBuffer();

	private final BoundedBuffer testOutput = new BoundedBuffer();

	private volatile BoundedBuffer currentOutput = this.classOutput;

	private @Nullable TestPlan plan;

	private @Nullable PrintStream originalOut;

	private @Nullable PrintStream originalErr;

	@Override
	public void testPlanExecutionStarted(TestPlan plan) {
		this.plan = plan;
		this.originalOut = System.out;
		this.originalErr = System.err;
		PrintStream kept = new PrintStream(new CapturingStream(), true, StandardCharsets.UTF_8);
		System.setOut(kept);
		System.setErr(kept);
	}

	@Override
	public void testPlanExecutionFinished(TestPlan plan) {
		System.setOut(this.originalOut);
		System.setErr(this.originalErr);
	}

	@Override
	public void executionStarted(TestIdentifier test) {
		if (test.isTest()) {
			TestProcess.removeExitedProcesses();
			this.testOutput.clear();
			this.currentOutput = this.testOutput;
		}
		else if (isClass(test) && !isInClass(test)) {
			this.classOutput.clear();
		}
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		this.currentOutput = this.classOutput;
		if (result.getStatus() == TestExecutionResult.Status.FAILED) {
			printCapturedOutput(test, result);
		}
		this.testOutput.clear();
	}

	private static boolean isClass(TestIdentifier test) {
		return test.getSource().filter(ClassSource.class::isInstance).isPresent();
	}

	private boolean isInClass(TestIdentifier test) {
		TestPlan current = this.plan;
		return current != null && current.getParent(test).filter(OutputOfFailedTests::isClass).isPresent();
	}

	private void printCapturedOutput(TestIdentifier test, TestExecutionResult result) {
		StringBuilder text = new StringBuilder().append(this.classOutput).append(this.testOutput);
		for (TestProcess process : TestProcess.recentProcesses()) {
			text.append("---- ").append(process).append(": ").append(process.describeLog()).append('\n');
		}
		String shift = System.getProperty(SHIFT_PROPERTY);
		if (shift != null) {
			text.append("The seeds were shifted. To replay, add -D" + SHIFT_PROPERTY + "=").append(shift).append('\n');
		}
		StringWriter trace = new StringWriter();
		result.getThrowable().ifPresent((failure) -> failure.printStackTrace(new PrintWriter(trace)));
		PrintStream to = this.originalOut;
		if (to != null) {
			to.println("---- output of " + test.getUniqueId() + " ----\n" + text + trace + "---- end of output ----");
		}
	}

	/** Writes to the stream that is current at the time of the write. */
	private final class CapturingStream extends OutputStream {

		@Override
		public void write(int b) {
			OutputOfFailedTests.this.currentOutput.write(new byte[] { (byte) b }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) {
			OutputOfFailedTests.this.currentOutput.write(bytes, offset, length);
			UnexpectedErrors.onConsoleOutput(new String(bytes, offset, length, StandardCharsets.UTF_8));
		}

	}

}
