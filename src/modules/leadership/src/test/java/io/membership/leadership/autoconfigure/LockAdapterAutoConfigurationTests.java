package io.membership.leadership.autoconfigure;

import io.membership.leadership.Leadership;
import io.membership.leadership.session.Candidacies;
import io.membership.leadership.session.LocalVoter;
import io.membership.leadership.session.SessionKeeper;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class LockAdapterAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipIntegrationLocksAutoConfiguration.class,
				MembershipShedLockAutoConfiguration.class))
		.withBean(Leadership.class, () -> mock(Leadership.class))
		.withBean(LeadershipRuntime.class, () -> new LeadershipRuntime(mock(Candidacies.class)))
		.withBean(SessionKeeper.class, () -> new LocalVoter().member("one"));

	@Test
	void theClassPathAloneEnablesNoAdapter() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(LockRegistry.class)
			.doesNotHaveBean(LockProvider.class));
	}

	@Test
	void eachPropertyEnablesOneAdapter() {
		this.runner.withPropertyValues("membership.leadership.lock-registry.enabled=true")
			.run((context) -> assertThat(context).hasSingleBean(LockRegistry.class)
				.doesNotHaveBean(LockProvider.class));
		this.runner.withPropertyValues("membership.leadership.shedlock.enabled=true")
			.run((context) -> assertThat(context).hasSingleBean(LockProvider.class)
				.doesNotHaveBean(LockRegistry.class));
	}

}
