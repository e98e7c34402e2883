package io.membership.channel.autoconfigure;

import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.wire.Message;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class MembershipChannelsAutoConfigurationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theFirstAnnouncementOfAMemberIncludesItsChannels(boolean lazy) {
		ConfigurableApplicationContext context = this.applications.run("spring.main.lazy-initialization=" + lazy);
		Memberlist member = context.getBean(Memberlist.class);
		eventually(() -> assertThat(
				((DefaultMember) member.localMember()).state().extensions() & Message.Alive.CAPABILITY_CHANNELS)
			.isNotZero());
		assertThat(member.localMember().incarnation()).isOne();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
