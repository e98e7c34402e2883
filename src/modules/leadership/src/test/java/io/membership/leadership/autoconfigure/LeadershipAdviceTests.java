package io.membership.leadership.autoconfigure;

import java.nio.file.Path;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Advice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

/** Follows the advice of each failure analysis in {@code advice.txt}. */
@ExtendWith(OutputCaptureExtension.class)
class LeadershipAdviceTests {

	@Tag("slow")
	@ParameterizedTest
	@MethodSource("io.membership.testing.Advice#rows()")
	void theApplicationStartsAfterFollowingTheAdvice(Advice advice, @TempDir Path folder, CapturedOutput output)
			throws Exception {
		advice.verifyAdviceFixesFailure(getClass(), folder, output,
				(arguments) -> SpringApplication.run(Application.class, arguments));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, SslAutoConfiguration.class,
			MembershipLeadershipAutoConfiguration.class })
	static class Application {

	}

}
