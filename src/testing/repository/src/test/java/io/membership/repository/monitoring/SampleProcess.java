package io.membership.repository.monitoring;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.testing.ApplicationProcess;

/** The sample application in a process of its own, with the class path of the tests. */
class SampleProcess extends ApplicationProcess {

	private static final Path CLASSES = Path.of("../../../sample-app/target/classes").toAbsolutePath().normalize();

	/**
	 * Creates a member that is not started yet.
	 * @param folder folder for its log
	 * @param name its name
	 * @param properties its properties
	 */
	SampleProcess(Path folder, String name, Map<String, Object> properties) {
		super(folder, name, "io.membership.sample.SampleApplication",
				CLASSES + File.pathSeparator + System.getProperty("java.class.path"), properties);
	}

	@Override
	protected Map<String, Object> properties() {
		Map<String, Object> all = new HashMap<>(super.properties());
		all.putIfAbsent("membership.node-name", name());
		return all;
	}

	long aliveMembers() {
		return http().get("actuator/cluster").path("counts").path("alive").asLong();
	}

	/** Returns the payloads of the user events that this member has received. */
	List<String> messages() {
		return http().get("actuator/clusterconsole/events")
			.path("events")
			.valueStream()
			.filter((event) -> "event".equals(event.path("kind").asString()))
			.map((event) -> event.path("text").asString())
			.toList();
	}

	int say(String message) {
		return http().send("POST", "actuator/cluster/events", Map.of("name", "announcement", "payload", message))
			.statusCode();
	}

}
