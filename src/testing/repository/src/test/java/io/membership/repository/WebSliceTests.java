package io.membership.repository;

import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.membership.ClusterMember;
import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.spring.ClusterTemplate;
import io.membership.test.AutoConfigureMembership;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A slice test has a cluster, too. */
@WebMvcTest
@AutoConfigureMembership(members = 1)
@DirtiesContext
@Tag("ci")
class WebSliceTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void theApplicationIsAMember(@Autowired ClusterTemplate application) {
		assertThat(application.members()).hasSize(2);
	}

	@Test
	void theApplicationHasReplicatedMaps(@Autowired ReplicatedMaps maps) {
		ReplicatedMap<PriceChanged> map = maps.create("changes", PriceChanged.class);
		map.put("last", new PriceChanged("tea"));
		assertThat(map.get("last")).isEqualTo(new PriceChanged("tea"));
	}

	@Test
	void aTestMemberSendsRemoteEventsBeforeAndAfterARestart(@Autowired ConfigurableApplicationContext context)
			throws InterruptedException {
		BlockingQueue<String> received = new LinkedBlockingQueue<>();
		context.addApplicationListener((ApplicationListener<ApplicationEvent>) (event) -> {
			if (event instanceof ReceivedRemoteEvent<?> remote && remote.getPayload() instanceof PriceChanged change) {
				received.add(remote.getMember() + " " + change.product());
			}
		});
		TestMember member = this.cluster.member("member-1");
		member.sendRemoteEvent(new PriceChanged("tea"));
		assertThat(received.poll(1, TimeUnit.MINUTES)).isEqualTo("member-1 tea");
		member.stop();
		member.restart();
		this.cluster.awaitAgreement();
		member.sendRemoteEvent(new PriceChanged("coffee"));
		assertThat(received.poll(1, TimeUnit.MINUTES)).isEqualTo("member-1 coffee");
		assertThatIllegalArgumentException().isThrownBy(() -> member.sendRemoteEvent("tea"));
	}

	@Test
	void aControllerReturnsAMemberAsJson(@Autowired MockMvcTester mvc, @Autowired ClusterTemplate application) {
		application.updateTags(Map.of("tier", "web"));
		ClusterMember self = application.self();
		var json = assertThat(mvc.get().uri("/self")).bodyJson();
		json.extractingPath("$")
			.asMap()
			.containsOnlyKeys("name", "address", "tags", "status", "since", "failureConfirmed")
			.containsEntry("name", self.name())
			.containsEntry("address", "127.0.0.1:" + self.address().getPort())
			.containsEntry("tags", self.tags())
			.containsEntry("status", "ALIVE")
			.containsEntry("since", self.since().toString());
	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import(SelfController.class)
	static class Application {

	}

	@RestController
	record SelfController(ClusterTemplate cluster) {

		@GetMapping("/self")
		ClusterMember self() {
			return this.cluster.self();
		}

	}

	@RemoteEvent
	record PriceChanged(String product) {
	}

}
