package io.membership.repository.monitoring;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

import io.membership.testing.PrometheusServer;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** A real Prometheus that knows the address of one member. */
@RequiresProgram("prometheus")
class PrometheusDiscoveryTests {

	@Test
	@Tag("slow")
	void aMemberIsScrapedAtItsManagementPortAndPathFromItsJoinUntilItsLeave(@TempDir Path folder) throws Exception {
		Path logs = TestProcess.newLogFolder("prometheus-discovery");
		try (SampleProcess seed = new SampleProcess(logs, "seed", Map.of())) {
			seed.start();
			try (PrometheusServer prometheus = new PrometheusServer(folder,
					URI.create(seed.actuator().baseUrl() + "/clusterservices/prometheus"));
					SampleProcess late = new SampleProcess(logs, "late",
							Map.of("membership.join", seed.address(), "spring.application.name", "stock",
									"management.server.port", 0, "management.server.address", "127.0.0.1",
									"management.endpoints.web.base-path", "/manage"))) {
				prometheus.start();
				late.start();
				eventually(() -> assertThat(prometheus.queryValues("membership_members{status=\"alive\"}"))
					.containsExactly(2.0, 2.0));
				eventually(() -> assertThat(
						prometheus.queryValues("up{job=\"sample\", service=\"stock\", member=\"late\"}"))
					.containsExactly(1.0));
				late.process().terminate();
				eventually(() -> assertThat(prometheus.queryValues("up")).containsExactly(1.0));
			}
		}
	}

}
