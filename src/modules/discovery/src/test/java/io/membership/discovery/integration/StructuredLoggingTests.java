package io.membership.discovery.integration;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.autoconfigure.MembershipServiceChangeAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipServicesAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.LoggingSystemProperty;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
@Tag("ci")
class StructuredLoggingTests {

	@BeforeEach
	@AfterEach
	void resetLogging() throws JoranException {
		LoggingSystem.get(getClass().getClassLoader()).cleanUp();
		System.clearProperty(LoggingSystemProperty.CONSOLE_STRUCTURED_FORMAT.getEnvironmentVariableName());
		LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
		context.reset();
		new ContextInitializer(context).autoConfig();
	}

	@Test
	void aFailedHandlerIsLoggedInTheElasticCommonSchema(CapturedOutput output) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("logging.structured.format.console=ecs", "logging.config=classpath:structured-logback.xml",
					"spring.application.name=orders", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.node-name=self")
			.run()) {
			context.getBean(LocalServices.class)
				.register(ServiceRegistration.of(ServiceDefinition.of("shop", 80)))
				.join();
			eventually(() -> assertThat(output.getOut().lines())
				.anySatisfy((line) -> assertThat(line).contains("\"level\":\"ERROR\"", "The handler is broken")));
			assertThat(output).contains("\"membership\":{\"member\":\"self\"}");
		}
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipServicesAutoConfiguration.class,
			MembershipServiceChangeAutoConfiguration.class })
	static class Application {

		@OnServiceChange("shop")
		void changed() {
			LoggerFactory.getLogger(Application.class).info("The service has changed");
			throw new IllegalStateException("The handler is broken");
		}

	}

}
