package io.membership.catalog;

import java.net.URI;
import java.time.Duration;

import io.membership.catalog.internal.consul.ConsulConfig;
import io.membership.channel.StateChannelConfig;
import io.membership.internal.spi.SafeText;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** The ranges of the settings of the catalog, of checks and of maintenance. */
class CatalogConfigTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	@ParameterizedTest
	@CsvSource({ "1, 1, 1, true", "0, 1, 1, false", "1, 0, 1, false", "1, 1, 0, false" })
	void theDurationsOfASyncMustBePositive(int interval, int retry, int timeout, boolean valid) {
		check(valid, () -> new CatalogConfig.Sync(seconds(interval), seconds(retry), seconds(timeout)));
	}

	@ParameterizedTest
	@CsvSource({ "0, true", "1, true", "-0.1, false", "1.1, false", "NaN, false" })
	void aShareIsBetweenZeroAndOne(double share, boolean valid) {
		check(valid, () -> new CatalogConfig.Preservation(true, share, 1, SECOND, SECOND));
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "0, false", "-1, false" })
	void countsAndDurationsMustBePositive(int value, boolean valid) {
		Duration time = seconds(value);
		URI url = URI.create("https://host/");
		check(valid, () -> new CatalogConfig.Preservation(true, 0.5, value, SECOND, SECOND));
		check(valid, () -> new CatalogConfig.Limits(value, 1, 1));
		check(valid, () -> new CatalogConfig.Limits(1, value, 1));
		check(valid, () -> new CatalogConfig.Limits(1, 1, value));
		check(valid, () -> new CheckDefinition.Ttl("check", time));
		check(valid, () -> new CheckDefinition.Http("check", url, time, SECOND));
		check(valid, () -> new CheckDefinition.Http("check", url, SECOND, time));
		check(valid, () -> new CheckDefinition.Tcp("check", "host", 80, time, SECOND));
		check(valid, () -> new CheckDefinition.Tcp("check", "host", 80, SECOND, time));
	}

	@ParameterizedTest
	@CsvSource({ "0, false", "1, true", "65535, true", "65536, false" })
	void aTcpCheckNeedsAPort(int port, boolean valid) {
		check(valid, () -> new CheckDefinition.Tcp("check", "host", port, SECOND, SECOND));
	}

	@ParameterizedTest
	@CsvSource({ "HTTP://host, true", "ftp://host, false", "http:/path, false", "/path, false" })
	void anHttpCheckNeedsAnHttpUrl(URI url, boolean valid) {
		check(valid, () -> new CheckDefinition.Http("check", url, SECOND, SECOND));
	}

	@ParameterizedTest
	@CsvSource({ "0, false", "365, true", "366, false" })
	void maintenanceLastsAtMostAYear(int days, boolean valid) {
		check(valid, () -> Maintenance.of("repair").withTimeToLive(Duration.ofDays(days)));
	}

	@Test
	void aLongReasonIsShortened() {
		String longest = "r".repeat(SafeText.MAX_LENGTH);
		assertThat(Maintenance.of(longest).reason()).isEqualTo(longest);
		assertThat(Maintenance.of(longest + "r").reason()).hasSameSizeAs(longest).endsWith("\u2026");
	}

	@ParameterizedTest
	@CsvSource({ "3650, true", "3651, false", "999999, false" })
	void aDurationIsAtMostTenYears(int days, boolean valid) {
		Duration time = Duration.ofDays(days);
		URI url = URI.create("https://host/");
		check(valid, () -> CatalogConfig.DEFAULT.withExchangeInterval(time));
		check(valid, () -> new CheckDefinition.Ttl("check", time));
		check(valid, () -> new CheckRules(1, 1, time));
		check(valid, () -> StateChannelConfig.of("state").withExchangeInterval(time));
		check(valid, () -> new CatalogConfig.Sync(time, SECOND, SECOND));
		check(valid, () -> new CatalogConfig.Sync(SECOND, time, SECOND));
		check(valid, () -> new CatalogConfig.Sync(SECOND, SECOND, time));
		check(valid, () -> new CatalogConfig.Preservation(true, 0.5, 1, time, SECOND));
		check(valid, () -> new CatalogConfig.Preservation(true, 0.5, 1, SECOND, time));
		check(valid, () -> new ConsulConfig(url, null, time, SECOND, SECOND));
		check(valid, () -> new ConsulConfig(url, null, SECOND, time, SECOND));
		check(valid, () -> new ConsulConfig(url, null, SECOND, SECOND, time));
	}

	private static Duration seconds(int seconds) {
		return Duration.ofSeconds(seconds);
	}

	private static void check(boolean valid, ThrowingCallable creation) {
		if (valid) {
			assertThatNoException().isThrownBy(creation);
		}
		else {
			assertThatIllegalArgumentException().isThrownBy(creation);
		}
	}

}
