package io.membership.spring.internal.container;

import java.nio.file.Path;
import java.util.Map;

import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.testcontainers.lifecycle.TestcontainersLifecycleApplicationContextInitializer;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** An application and an agent that Testcontainers starts, as far as both can tell. */
@RequiresProgram("serf")
class ContainerConnectionTests {

	private static final String KEY = "bWVtYmVyc2hpcC1tZW1iZXJzaGlwLTMyLWJ5dGVzISE=";

	@Test
	void anApplicationJoinsTheAgentInAContainerWithTheKeyOfItsEnvironment(@TempDir Path folder) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.initializers(new TestcontainersLifecycleApplicationContextInitializer())
			.run("--folder=" + folder, "--membership.profile=local", "--membership.bind-address=127.0.0.1",
					"--membership.bind-port=0", "--membership.join=127.0.0.1:1")) {
			Cluster cluster = context.getBean(Cluster.class);
			await("the agent").until(() -> cluster.member("agent").isPresent());
			assertThat(cluster.memberlist().keyring().isEmpty()).isFalse();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ ServiceConnectionAutoConfiguration.class, MembershipAutoConfiguration.class })
	static class Application {

		@Bean
		@ServiceConnection("serf")
		AgentContainer agent(Environment environment) {
			SerfAgent agent = new SerfAgent(Path.of(environment.getRequiredProperty("folder")), "agent",
					Map.of("encrypt_key", KEY));
			return new AgentContainer(agent, Map.of("MEMBERSHIP_ENCRYPTION_KEYS", KEY));
		}

	}

}
