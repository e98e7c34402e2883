package io.membership.spring.internal.metrics;

import java.lang.ref.WeakReference;

import io.membership.gossip.Memberlist;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Spring Boot leaves the registry of a closed application in Micrometer's global one. */
@Tag("ci")
class ClosedApplicationTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void aRegistryDoesNotRetainTheMemberOfAClosedApplication() {
		MeterRegistry registry = this.applications.start("a").getBean(MeterRegistry.class);
		WeakReference<Memberlist> member = new WeakReference<>(this.applications.get("a").getBean(Memberlist.class));
		this.applications.closeAll();
		eventually(() -> {
			System.gc();
			assertThat(member.get()).isNull();
		});
		assertThat(registry.find("membership.heartbeat.age").gauge()).isNotNull();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
