package io.membership.spring.network;

import io.membership.cluster.Cluster;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * An application whose health has, beside what the starter adds, the naive indicator that
 * many write: down if the application does not see all members.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class GuardedApplication {

	/** Property with the number of members that the naive indicator wants to see. */
	static final String EXPECTED = "expected-members";

	public static void main(String[] arguments) {
		SpringApplication.run(GuardedApplication.class, arguments);
	}

	@Bean
	HealthIndicator allMembers(ObjectProvider<Cluster> cluster) {
		int expected = Integer.getInteger(EXPECTED);
		return () -> {
			long present = cluster.getObject().allMembers().stream().filter((member) -> member.isPresent()).count();
			return ((present < expected) ? Health.down() : Health.up()).withDetail("present", present).build();
		};
	}

}
