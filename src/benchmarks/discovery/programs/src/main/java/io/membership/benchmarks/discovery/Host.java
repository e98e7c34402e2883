package io.membership.benchmarks.discovery;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A network namespace on the bridge that {@code run-discovery.sh} creates. It outlives
 * its programs, as a machine does, so their ports then refuse connections.
 */
final class Host {

	private final int number;

	private final Path directory;

	private final Process namespace;

	private final List<Process> programs = new ArrayList<>();

	Host(int number, Path directory) throws IOException, InterruptedException {
		this.number = number;
		this.directory = directory;
		this.namespace = new ProcessBuilder("unshare", "--net", "--uts", "sh", "-c", "echo; exec sleep infinity")
			.start();
		this.namespace.getInputStream().read();
		run(List.of("ip", "link", "add", "name", name(), "master", "lan", "up", "type", "veth", "peer", "name", "eth0",
				"netns", Long.toString(this.namespace.pid())));
		run(inside(List.of("sh", "-ec", "hostname " + name() + "; ip link set lo up; ip link set eth0 up; "
				+ "ip address add " + address() + "/24 dev eth0")));
	}

	static String address(int number) {
		return "10.0.0." + number;
	}

	String address() {
		return address(this.number);
	}

	String name() {
		return "host" + this.number;
	}

	URI uri(int port, String path) {
		return URI.create("http://" + address() + ":" + port + path);
	}

	Process start(String program, List<String> command) throws IOException {
		Process process = new ProcessBuilder(inside(command)).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.directory.resolve(name() + "-" + program + ".log").toFile())
			.start();
		this.programs.add(process);
		return process;
	}

	/** Silently drops all packets from now on. The host's own interface stays up. */
	void unplug() throws IOException, InterruptedException {
		run(List.of("ip", "link", "set", name(), "nomaster"));
	}

	void remove() throws IOException, InterruptedException {
		for (Process program : this.programs) {
			program.destroyForcibly().waitFor();
		}
		run(List.of("ip", "link", "delete", name()));
		run(List.of("ip", "neighbour", "flush", "to", address()));
		this.namespace.destroyForcibly().waitFor();
	}

	private List<String> inside(List<String> command) {
		List<String> all = new ArrayList<>(List.of("nsenter", "--net", "--uts", "--target=" + this.namespace.pid()));
		all.addAll(command);
		return all;
	}

	private static void run(List<String> command) throws IOException, InterruptedException {
		if (new ProcessBuilder(command).redirectError(Redirect.INHERIT).start().waitFor() != 0) {
			throw new IOException("Failed: " + String.join(" ", command));
		}
	}

}
