package io.membership.spring.integration;

import io.membership.spring.ClusterTemplate;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Aspects of an application whose pointcuts match beans of the starter, too. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("ci")
class AspectTests {

	@Test
	@Tag("slow")
	void commonAspectsDoNotPreventStartup() {
		try (ConfigurableApplicationContext context = run(Timing.class)) {
			assertThat(context.getBean(PriceService.class).price()).isEqualTo(43);
			context.getBean(ClusterTemplate.class).publish("deployed", "v7").join();
		}
	}

	@Test
	void anAspectThatCannotApplyIsReportedWithAdvice(CapturedOutput output) {
		assertThatThrownBy(() -> run(Everything.class));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("An aspect applies to io.membership.cluster.")
			.contains("within(com.example..*)");
	}

	private static ConfigurableApplicationContext run(Class<?> aspect) {
		return new SpringApplicationBuilder(Application.class, aspect).run("--server.port=0",
				"--server.address=127.0.0.1", "--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
				"--membership.profile=local", "--spring.main.banner-mode=off",
				"--management.endpoints.web.exposure.include=*");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		PriceService priceService() {
			return new PriceService();
		}

	}

	static class PriceService {

		int price() {
			return 42;
		}

	}

	@Aspect
	static class Timing {

		@Around("bean(*Service) || bean(*ServiceRegistry) || bean(*Client) || bean(*Template) || bean(*Endpoint)"
				+ " || bean(*Publisher) || execution(* *..*Service.*(..)) || execution(* *..*Listener.*(..))")
		Object around(ProceedingJoinPoint call) throws Throwable {
			Object result = call.proceed();
			return call.getSignature().getName().equals("price") ? 43 : result;
		}

	}

	@Aspect
	static class Everything {

		@Around("bean(membershipCluster)")
		Object around(ProceedingJoinPoint call) throws Throwable {
			return call.proceed();
		}

	}

}
