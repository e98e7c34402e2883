package io.membership.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.membership.testing.Json;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import org.jspecify.annotations.Nullable;

/** A host with one member. */
final class Node {

	private final Program program;

	private final VirtualHost host;

	private final String address;

	private final Path folder;

	private int runs;

	private @Nullable Run run;

	Node(Program program, VirtualHost host, String address, Path folder) {
		this.program = program;
		this.host = host.connect("eth0", "lan", address + "/24");
		this.address = address;
		this.folder = folder;
		Firewall.install(host);
	}

	void start(List<String> seeds) {
		Path log = this.folder.resolve(name() + "-" + ++this.runs + ".log");
		try {
			Files.createDirectories(disk());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		TestProcess process = this.host.start(log, this.program.command(this, this.folder, seeds));
		this.run = new Run(name(), process, log);
	}

	/** Lets a Go member join others. The other programs do so by themselves. */
	void join(List<String> seeds) {
		if (this.program == Program.GO) {
			try {
				Writer commands = run().process().input();
				commands.write(Json.write(Map.of("id", 1L, "cmd", "join", "addresses", seeds)) + "\n");
				commands.flush();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	void kill() {
		run().process().kill();
	}

	Run run() {
		return Objects.requireNonNull(this.run, () -> this + " was not started");
	}

	/** The folder in which the disk of the member is mounted. */
	Path disk() {
		return this.folder.resolve(name() + ".disk").toAbsolutePath();
	}

	VirtualHost host() {
		return this.host;
	}

	Program program() {
		return this.program;
	}

	String address() {
		return this.address;
	}

	String name() {
		return this.host.name();
	}

	@Override
	public String toString() {
		return name();
	}

}
