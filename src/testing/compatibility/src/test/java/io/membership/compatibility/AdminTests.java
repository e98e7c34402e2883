package io.membership.compatibility;

import java.util.Map;
import java.util.TreeMap;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Boot Admin, whose server finds the applications as a member of their cluster.
 */
@Tag("slow")
class AdminTests {

	@Test
	void theServerMonitorsAllMembersWhereverTheirEndpointsAre() {
		try (Applications applications = new Applications()) {
			ApplicationProcess admin = applications.start("admin", AdminApplication.class, Map.of());
			applications.start("boot-4.1", MemberApplication.class, Map.of("management.server.port", 0));
			ApplicationProcess member = applications.start("boot-4.1", MemberApplication.class,
					Map.of("server.servlet.context-path", "/shop", "management.endpoints.web.base-path", "/manage"));
			eventually(
					() -> assertThat(instances(admin)).isEqualTo(Map.of("app-0", "UP", "app-1", "UP", "app-2", "UP")));
			member.kill();
			eventually(() -> assertThat(instances(admin)).containsEntry("app-1", "UP")
				.satisfies((all) -> assertThat(all.get("app-2")).isIn("OFFLINE", null)));
		}
	}

	private static Map<String, String> instances(ApplicationProcess admin) {
		Map<String, String> status = new TreeMap<>();
		for (JsonNode instance : admin.http().get("instances")) {
			status.put(instance.at("/registration/name").asString(), instance.at("/statusInfo/status").asString());
		}
		return status;
	}

}
