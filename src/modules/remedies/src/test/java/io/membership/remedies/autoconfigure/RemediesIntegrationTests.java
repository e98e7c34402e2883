package io.membership.remedies.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.remedies.Remedies;
import io.membership.remedies.RemedyEvent;
import io.membership.spring.LocalNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that share what they know about their remedies. */
class RemediesIntegrationTests {

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	void aPauseReachesTheOtherMembersAndThoseThatComeLater(String protocol) {
		try (ConfigurableApplicationContext one = run("one", protocol, "");
				ConfigurableApplicationContext two = run("two", protocol, address(one))) {
			one.getBean(Remedies.class).pause("a new switch").join();
			await("the pause on the other member").until(() -> two.getBean(Remedies.class).status().paused());
			try (ConfigurableApplicationContext three = run("three", protocol, address(one))) {
				await("the pause on a new member").until(() -> three.getBean(Remedies.class).status().paused());
				assertThat(three.getBean(Remedies.class).status().history()).singleElement()
					.hasToString("paused: a new switch");
			}
		}
	}

	@Test
	void aChildContextReceivesTheEvents() {
		List<RemedyEvent> events = new CopyOnWriteArrayList<>();
		try (ConfigurableApplicationContext parent = run("one", "serf", "");
				ConfigurableApplicationContext child = new SpringApplicationBuilder(RemediesApplication.class)
					.web(WebApplicationType.NONE)
					.parent(parent)
					.run()) {
			child.addApplicationListener((event) -> {
				if (event instanceof PayloadApplicationEvent<?> wrapper
						&& wrapper.getPayload() instanceof RemedyEvent payload) {
					events.add(payload);
				}
			});
			parent.getBean(Remedies.class).pause("a new switch").join();
			await("the event").until(() -> !events.isEmpty());
			assertThat(events).singleElement().hasToString("paused: a new switch");
		}
	}

	private static String address(ConfigurableApplicationContext context) {
		return "127.0.0.1:"
				+ context.getBean(LocalNodes.class).primary().memberlist().localMember().address().getPort();
	}

	private static ConfigurableApplicationContext run(String name, String protocol, String join) {
		return new SpringApplicationBuilder(RemediesApplication.class).web(WebApplicationType.NONE)
			.properties(
					Map.of("membership.bind-address", "127.0.0.1", "membership.bind-port", "0", "membership.profile",
							"local", "membership.node-name", name, "membership.protocol", protocol, "membership.join",
							join, "membership.remedies.program.recover", "/bin/true", "spring.main.banner-mode", "off"))
			.run();
	}

}
