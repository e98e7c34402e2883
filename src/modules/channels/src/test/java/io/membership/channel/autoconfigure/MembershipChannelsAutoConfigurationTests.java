package io.membership.channel.autoconfigure;

import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.wire.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class MembershipChannelsAutoConfigurationTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theFirstAnnouncementOfAMemberIncludesItsChannels(boolean lazy) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.lazyInitialization(lazy)
			.properties("membership.bind-address=127.0.0.1", "membership.bind-port=0", "spring.main.banner-mode=off")
			.run()) {
			Memberlist member = context.getBean(Memberlist.class);
			eventually(() -> assertThat(
					((DefaultMember) member.localMember()).state().extensions() & Message.Alive.CAPABILITY_CHANNELS)
				.isNotZero());
			assertThat(member.localMember().incarnation()).isOne();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
