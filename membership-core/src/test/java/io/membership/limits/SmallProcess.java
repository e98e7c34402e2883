package io.membership.limits;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

import io.membership.testing.JavaCommand;
import io.membership.testing.TestProcess;

/** A {@link SmallMember} in a JVM with a heap of 64 MiB, unless an option changes it. */
final class SmallProcess implements AutoCloseable {

	private final TestProcess process;

	private final InetSocketAddress address;

	SmallProcess(Path folder, String name, String key, String... options) {
		List<String> command = JavaCommand.of("-Xmx64m", "-XX:TieredStopAtLevel=1",
				"-Dio.netty.transport.noNative=true");
		command.addAll(List.of(options));
		command.addAll(List.of("-cp", System.getProperty("java.class.path"), SmallMember.class.getName(), name, key));
		this.process = TestProcess.startInteractive(name, folder.resolve(name + ".log"), command);
		this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(read()));
	}

	InetSocketAddress address() {
		return this.address;
	}

	List<String> alive() {
		return List.of(ask("alive").split(" "));
	}

	long usedHeap() {
		return Long.parseLong(ask("heap"));
	}

	String ask(String question) {
		try {
			Writer input = this.process.input();
			input.write(question + "\n");
			input.flush();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(this.process.describeLog(), ex);
		}
		return read();
	}

	String log() {
		return this.process.log();
	}

	private String read() {
		try {
			String line = this.process.output().readLine();
			if (line == null) {
				throw new AssertionError(this.process + " gives no answer. " + this.process.describeLog());
			}
			return line;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.process.close();
	}

}
