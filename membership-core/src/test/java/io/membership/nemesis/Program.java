package io.membership.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.testing.GoProcess;
import io.membership.testing.JavaCommand;
import tools.jackson.databind.json.JsonMapper;

/** The programs that are members. */
enum Program {

	/** One of our members. */
	JAVA {

		@Override
		List<String> command(Node node, Path folder, List<String> seeds) {
			List<String> command = new ArrayList<>(List.of("sh", "-c", SMALL_DISK, node.disk().toString()));
			command.addAll(JavaCommand.of("-Xmx48m", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp",
					System.getProperty("java.class.path"), JavaMember.class.getName(), node.name(),
					node.disk().resolve("snapshot").toString()));
			command.addAll(seeds);
			return command;
		}

	},

	/** A Serf agent. */
	SERF {

		@Override
		List<String> command(Node node, Path folder, List<String> seeds) {
			Path file = folder.resolve(node.name() + ".json");
			try {
				Files.writeString(file, new JsonMapper().writeValueAsString(Map.of("node_name", node.name(), "bind",
						node.address(), "retry_join", seeds, "retry_interval", "1s")));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			return List.of("serf", "agent", "-config-file=" + file);
		}

	},

	/** A program with the Go memberlist, which knows nothing of Serf. */
	GO {

		@Override
		List<String> command(Node node, Path folder, List<String> seeds) {
			return GoProcess.command(List.of("-profile=lan", "-name=" + node.name(), "-bind=" + node.address(),
					"-port=7946", "-delegate=false", "-delegate-version=5"));
		}

	};

	/** The disk of a process is a file system in memory that only this process sees. */
	private static final String SMALL_DISK = "mount -t tmpfs -o size=64k tmpfs \"$0\" && exec \"$@\"";

	/** Returns the command that runs the program as a member. */
	abstract List<String> command(Node node, Path folder, List<String> seeds);

}
