package io.membership.spring.integration;

import io.membership.testing.UnexpectedErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/** The build notices ERROR lines after Spring Boot has configured logging. */
class UnexpectedErrorsTests {

	@Test
	void onlyAnErrorOfThisLibraryFailsATest() {
		new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE).run().close();
		LoggerFactory.getLogger("io.membership.gossip.internal.delegate.DelegateDispatcher").error("first");
		LoggerFactory.getLogger("io.membership.internal.netty.ErrorBoundary").error("second");
		LoggerFactory.getLogger("io.membership.internal.netty.ErrorBoundary").warn("ignored ERROR");
		LoggerFactory.getLogger("com.example.Shop").error("ignored io.membership.internal.netty.ErrorBoundary");
		assertThatThrownBy(() -> new UnexpectedErrors().afterEach(mock(ExtensionContext.class)))
			.hasMessageContainingAll("first", "second")
			.hasMessageNotContaining("ignored");
	}

}
