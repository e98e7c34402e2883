package io.membership.compatibility;

import java.util.List;
import java.util.Map;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Listeners of a remote event, with Spring Modulith's event publication registry. */
@Tag("ci")
class ModulithTests {

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	void aModuleListenerOfARemoteEventIsRefusedBecauseItsWorkWouldBeRepeated() {
		ApplicationProcess application = this.applications.launch("modulith", ModulithApplication.class,
				Map.of("remedy", false));
		assertThat(application.process().awaitExit()).isNotZero();
		assertThat(application.log()).contains("Spring Modulith", "a separate event without @RemoteEvent");
	}

	@Test
	void withASeparateEventThereIsNoWarningAndTheWorkHappensOnce() {
		ApplicationProcess receiver = start(true);
		assertThat(warnings(receiver)).isEmpty();
		placeOrder(start(true), receiver);
		assertThat(receiver.http().post("resubmissions", null)).isEmpty();
		assertThat(work(receiver)).containsExactly("notification");
	}

	private ApplicationProcess start(boolean remedy) {
		return this.applications.start("modulith", ModulithApplication.class, Map.of("remedy", remedy));
	}

	private static void placeOrder(ApplicationProcess publisher, ApplicationProcess receiver) {
		assertThat(publisher.http().send("POST", "orders", null).statusCode()).isEqualTo(200);
		eventually(() -> {
			assertThat(work(publisher)).containsExactly("notification", "audit", "invoice 1");
			assertThat(work(receiver)).containsExactly("notification");
		});
	}

	private static List<String> warnings(ApplicationProcess application) {
		return Applications.warnings(application).stream().filter((line) -> line.contains("RemoteEvents")).toList();
	}

	private static List<String> work(ApplicationProcess application) {
		return application.http().get("work").valueStream().map(JsonNode::asString).toList();
	}

}
