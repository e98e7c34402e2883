package io.membership.sample;

import java.net.http.HttpResponse;

import io.membership.gossip.Memberlist;
import io.membership.testing.JsonApi;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The whole application, with its own membership settings. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "membership.test.defaults=false", "membership.bind-port=0" })
class SampleApplicationTests {

	@Autowired
	private Memberlist memberlist;

	@LocalServerPort
	private int port;

	@Test
	void bindsOnlyToLoopbackByDefault() {
		assertThat(this.memberlist.localMember().address().getAddress().isLoopbackAddress()).isTrue();
	}

	@Test
	void showsTheClusterToOperators() {
		assertThat(get("actuator/cluster").body()).contains("\"alive\":1", "\"role\":\"sample\"");
		// The state is STALLED for a moment after a pause of the JVM
		eventually(() -> assertThat(get("actuator/health").body()).contains("\"clusterState\":\"OK\""));
		assertThat(get("actuator/prometheus").body()).contains("membership_members{status=\"alive\"} 1.0");
		assertThat(get("actuator/metrics/membership.members").statusCode()).isEqualTo(200);
		assertThat(get("actuator/info").statusCode()).isEqualTo(200);
	}

	@Test
	void showsNothingElse() {
		assertThat(get("actuator/env").statusCode()).isEqualTo(404);
		assertThat(get("actuator/heapdump").statusCode()).isEqualTo(404);
	}

	private HttpResponse<String> get(String path) {
		return new JsonApi("http://127.0.0.1:" + this.port).send("GET", path, null);
	}

}
