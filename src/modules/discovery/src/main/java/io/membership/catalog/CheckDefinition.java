package io.membership.catalog;

import java.net.URI;
import java.time.Duration;
import java.util.Locale;

import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.Secrets;
import io.membership.internal.spi.SettingRules;

/**
 * A health check of a service, run by its member. The health of a service without checks
 * is set with {@link LocalServices#setHealth}. Checks are defined only locally: data from
 * the network never causes a member to call anything.
 *
 * @since 0.1.0
 */
public sealed interface CheckDefinition {

	/**
	 * Returns the id of the check, unique within its service.
	 * @return the id
	 */
	String id();

	/**
	 * A check whose result the application reports periodically
	 * ({@link LocalServices#report}). It is critical until the first report and whenever
	 * the TTL expires.
	 *
	 * @param id identifies the check
	 * @param timeToLive time for which a report is valid
	 */
	record Ttl(String id, Duration timeToLive) implements CheckDefinition {

		/** Validates the settings. */
		public Ttl {
			SettingRules.requirePositive("CheckDefinition.timeToLive", timeToLive);
		}

	}

	/**
	 * An HTTP GET: 2xx is passing, 429 is a warning, all other responses are critical,
	 * including redirects, which the check does not follow. Only the beginning of the
	 * body is read.
	 *
	 * @param id identifies the check
	 * @param url an http or https URL
	 * @param interval time between requests, with jitter
	 * @param timeout timeout for the entire request
	 */
	record Http(String id, URI url, Duration interval, Duration timeout) implements CheckDefinition {

		/** Validates the settings. */
		public Http {
			String scheme = (url.getScheme() != null) ? url.getScheme().toLowerCase(Locale.ROOT) : "";
			if (!(scheme.equals("http") || scheme.equals("https")) || url.getHost() == null) {
				throw new IllegalArgumentException("The URL of a check must be an http or https URL, but is '"
						+ SafeText.of(Secrets.mask("", url.toString())) + "'");
			}
			SettingRules.requirePositive("CheckDefinition.interval", interval);
			SettingRules.requirePositive("CheckDefinition.timeout", timeout);
		}

		/** Masks a URL that contains a secret. */
		@Override
		public String toString() {
			return "Http[id=" + this.id + ", url=" + Secrets.mask("", this.url.toString()) + ", interval="
					+ this.interval + ", timeout=" + this.timeout + "]";
		}

	}

	/**
	 * A TCP connect: passing if it succeeds.
	 *
	 * @param id identifies the check
	 * @param host host name or IP address
	 * @param port the port
	 * @param interval time between connection attempts, with jitter
	 * @param timeout connect timeout
	 */
	record Tcp(String id, String host, int port, Duration interval, Duration timeout) implements CheckDefinition {

		/** Validates the settings. */
		public Tcp {
			SettingRules.requireBetween("CheckDefinition.port", port, 1, 65535);
			SettingRules.requirePositive("CheckDefinition.interval", interval);
			SettingRules.requirePositive("CheckDefinition.timeout", timeout);
		}

	}

}
