package io.membership.catalog.internal.consul;

import java.net.URI;
import java.time.Duration;

import io.membership.ConfigException;
import io.membership.internal.spi.SettingRules;
import org.jspecify.annotations.Nullable;

/**
 * Settings for connecting to a Consul agent, preferably the one on the same machine.
 * Immutable.
 *
 * @param url the URL of the HTTP API, such as {@code http://127.0.0.1:8500}
 * @param token ACL token, or {@code null}; surrounding whitespace is removed; never
 * logged
 * @param timeout the request timeout
 * @param timeToLive time without a renewal after which Consul marks the services
 * critical; at least a second
 * @param deregisterAfter additional time after which Consul removes such services; zero
 * for never
 */
public record ConsulConfig(URI url, @Nullable String token, Duration timeout, Duration timeToLive,
		Duration deregisterAfter) {

	/** Validates the settings. The messages quote neither the URL nor the token. */
	public ConsulConfig {
		if (url.getHost() == null || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
				|| url.getRawUserInfo() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
			throw new IllegalArgumentException(
					"The Consul URL must be an http or https URL without credentials, query or fragment");
		}
		token = (token == null || token.isBlank()) ? null : token.strip();
		if (token != null && !token.matches("[!-~]+")) {
			throw new IllegalArgumentException("The Consul token must consist of visible ASCII characters");
		}
		SettingRules.requirePositive("services.consul.timeout", timeout);
		SettingRules.requireNotNegative("services.consul.deregister-after", deregisterAfter);
		if (timeToLive.toSeconds() < 1 || timeToLive.compareTo(SettingRules.MAX_DURATION) > 0) {
			throw new ConfigException("services.consul.time-to-live", timeToLive + " is out of range.",
					"Use a duration from 1 second to 10 years.");
		}
	}

	/**
	 * Returns the defaults: a timeout of 5 seconds, a TTL of 30 seconds, and
	 * deregistration an hour later.
	 * @param url the URL of the HTTP API
	 * @return the settings
	 */
	public static ConsulConfig of(URI url) {
		return new ConsulConfig(url, null, Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofHours(1));
	}

	/** Hides the token. */
	@Override
	public String toString() {
		return "ConsulConfig[url=" + this.url + ", token=" + ((this.token != null) ? "***" : "none") + ", timeout="
				+ this.timeout + ", timeToLive=" + this.timeToLive + ", deregisterAfter=" + this.deregisterAfter + "]";
	}

}
