package io.membership.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.membership.internal.spi.SafeText;

/**
 * A registration: a service, its checks and its initial health. Immutable.
 *
 * @param service the service
 * @param checks the checks, possibly none
 * @param health the health according to the application; the effective health may be
 * worse
 * @param rules turn the results of the checks into a status
 * @since 0.1.0
 */
public record ServiceRegistration(ServiceDefinition service, List<CheckDefinition> checks, HealthStatus health,
		CheckRules rules) {

	/** Copies the checks. */
	public ServiceRegistration {
		Objects.requireNonNull(health, "health");
		Objects.requireNonNull(rules, "rules");
		checks = List.copyOf(checks);
		Set<String> ids = new HashSet<>();
		for (CheckDefinition check : checks) {
			if (!ids.add(check.id())) {
				throw new IllegalArgumentException("Duplicate health check ID '" + SafeText.of(check.id()) + "'");
			}
		}
	}

	/**
	 * Creates a registration with the {@linkplain CheckRules#DEFAULT default} rules.
	 * @param service the service
	 * @param checks the checks, possibly none
	 * @param health the health according to the application
	 */
	public ServiceRegistration(ServiceDefinition service, List<CheckDefinition> checks, HealthStatus health) {
		this(service, checks, health, CheckRules.DEFAULT);
	}

	/**
	 * Creates a passing registration without checks.
	 * @param service the service
	 * @return the registration
	 */
	public static ServiceRegistration of(ServiceDefinition service) {
		return new ServiceRegistration(service, List.of(), HealthStatus.PASSING);
	}

	/**
	 * Returns a copy with checks.
	 * @param value all checks
	 * @return a copy
	 */
	public ServiceRegistration withChecks(CheckDefinition... value) {
		return new ServiceRegistration(this.service, List.of(value), this.health, this.rules);
	}

	/**
	 * Returns a copy with another initial health.
	 * @param value the health according to the application
	 * @return a copy
	 */
	public ServiceRegistration withHealth(HealthStatus value) {
		return new ServiceRegistration(this.service, this.checks, value, this.rules);
	}

	/**
	 * Returns a copy with other rules for the results of its checks.
	 * @param value the rules
	 * @return a copy
	 */
	public ServiceRegistration withRules(CheckRules value) {
		return new ServiceRegistration(this.service, this.checks, this.health, value);
	}

}
