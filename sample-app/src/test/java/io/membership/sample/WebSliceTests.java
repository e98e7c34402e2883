package io.membership.sample;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.cluster.Cluster;
import io.membership.test.AutoConfigureMembership;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A slice test has a cluster, too. */
@WebMvcTest(properties = "membership.remote-events.enabled=true")
@AutoConfigureMembership(members = 1)
@DirtiesContext
class WebSliceTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void theApplicationIsAMember(@Autowired Cluster application) {
		assertThat(application.members()).hasSize(2);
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

	@RemoteEvent
	record PriceChanged(String product) {
	}

}
