package io.membership.catalog.internal.consul;

import java.net.URI;
import java.time.Duration;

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
		if (timeout.isNegative() || timeout.isZero() || timeToLive.toSeconds() < 1 || deregisterAfter.isNegative()) {
			throw new IllegalArgumentException("The Consul timeout must be positive, the time to live at least a "
					+ "second, and the time until deregistration not negative, but they are " + timeout + ", "
					+ timeToLive + " and " + deregisterAfter);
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

	public ConsulConfig withToken(String value) {
		return new ConsulConfig(this.url, value, this.timeout, this.timeToLive, this.deregisterAfter);
	}

	/** Hides the token. */
	@Override
	public String toString() {
		return "ConsulConfig[url=" + this.url + ", token=" + ((this.token != null) ? "***" : "none") + ", timeout="
				+ this.timeout + ", timeToLive=" + this.timeToLive + ", deregisterAfter=" + this.deregisterAfter + "]";
	}

}
