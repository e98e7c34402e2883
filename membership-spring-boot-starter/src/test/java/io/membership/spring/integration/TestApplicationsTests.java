package io.membership.spring.integration;

import java.util.ArrayList;
import java.util.List;

import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.beans.factory.DisposableBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** Other tests would not notice if the extension left their applications running. */
class TestApplicationsTests {

	private final List<String> closed = new ArrayList<>();

	private final TestApplications applications = TestApplications.of(Object.class)
		.withProperties("name=default")
		.withInitializer((context) -> context.registerBean(DisposableBean.class,
				() -> () -> this.closed.add(context.getEnvironment().getProperty("name"))));

	@Test
	void theApplicationsOfAllCopiesAreClosedInReverseOrderAfterATest() {
		this.applications.run();
		this.applications.withProperties("name=copy").run();
		this.applications.afterEach(mock(ExtensionContext.class));
		assertThat(this.closed).containsExactly("copy", "default");
	}

	@Test
	void sharedApplicationsAreClosedOnlyAfterTheClass() {
		ExtensionContext context = mock(ExtensionContext.class);
		this.applications.beforeAll(context);
		this.applications.run("name=shared");
		this.applications.afterEach(context);
		assertThat(this.closed).isEmpty();
		this.applications.afterAll(context);
		assertThat(this.closed).containsExactly("shared");
	}

}
