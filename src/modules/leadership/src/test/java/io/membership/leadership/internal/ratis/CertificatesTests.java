package io.membership.leadership.internal.ratis;

import java.time.Clock;
import java.time.Duration;

import io.membership.ConfigException;
import org.junit.jupiter.api.Test;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class CertificatesTests {

	@Test
	void aBundleWithRestrictionsThatVotersWouldIgnoreIsRejected() {
		SslBundle bundle = SslBundle.of(SslStoreBundle.NONE, SslBundleKey.NONE,
				SslOptions.of(null, new String[] { "TLSv1.3" }));
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> new Certificates(bundle, Clock.systemUTC(), Duration.ofMinutes(1)).close())
			.withMessageContainingAll("leadership.ssl.bundle", "options.enabled-protocols");
	}

}
