package io.membership.kubernetes;

import java.util.stream.Stream;

/**
 * Something that a pod has done or seen, as a line in its log. All pods share the clock
 * of the machine.
 */
record Observation(long time, Pod pod, String kind, String detail) {

	private static final String PREFIX = "observed ";

	static void print(String kind, String detail) {
		System.out.println(PREFIX + System.currentTimeMillis() + " " + kind + " " + detail);
	}

	static Stream<Observation> of(Pod pod) {
		String log = pod.log();
		// the pod may be writing the last line
		return log.substring(0, log.lastIndexOf('\n') + 1)
			.lines()
			.filter((line) -> line.startsWith(PREFIX))
			.map((line) -> line.split(" ", 4))
			.map((parts) -> new Observation(Long.parseLong(parts[1]), pod, parts[2], parts[3]));
	}

}
