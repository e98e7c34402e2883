package io.membership.spring.integration;

import io.membership.spring.ClusterTemplate;
import io.membership.testing.TestApplications;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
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

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withWebServer()
		.withProperties("membership.profile=local", "management.endpoints.web.exposure.include=*");

	@Test
	@Tag("slow")
	void commonAspectsDoNotPreventStartup() {
		ConfigurableApplicationContext context = this.applications.withSources(Timing.class).run();
		assertThat(context.getBean(PriceService.class).price()).isEqualTo(43);
		context.getBean(ClusterTemplate.class).publish("deployed", "v7").join();
	}

	@Test
	void anAspectThatCannotApplyIsReportedWithAdvice(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.withSources(Everything.class).run());
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("An aspect applies to io.membership.cluster.")
			.contains("within(com.example..*)");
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
