package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.leadership.internal.properties.MembershipLeadershipProperties;
import io.membership.leadership.internal.voter.VoterSettings;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LeadershipSettingsTests {

	private final Map<String, String> properties = new HashMap<>(Map.of("storage", "target/voter", "port", "0"));

	@Test
	void withoutCertificatesAVoterListensOnLoopback() {
		VoterSettings voter = voter();
		assertThat(voter.bindHost()).isEqualTo("127.0.0.1");
		assertThat(voter.announcedHost()).isEqualTo("127.0.0.1");
		assertThat(voter.port()).isPositive();
	}

	@Test
	void withCertificatesAVoterListensOnAllAddresses() {
		this.properties.put("ssl.bundle", "cluster");
		VoterSettings voter = voter();
		assertThat(voter.bindHost()).isEqualTo("0.0.0.0");
		assertThat(voter.announcedHost()).isEmpty();
	}

	@Test
	void aVoterNeedsStorage() {
		this.properties.remove("storage");
		assertInvalid("leadership.storage", "survives restarts");
	}

	@Test
	void anOpenAddressNeedsCertificates() {
		this.properties.put("bind-address", "0.0.0.0");
		assertInvalid("leadership.bind-address", "ssl.bundle");
	}

	@Test
	void aPortInUseIsReported() throws IOException {
		try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			this.properties.put("port", Integer.toString(other.getLocalPort()));
			assertInvalid("leadership.port", "free port");
		}
	}

	@Test
	void numbersOutOfRangeAreReported() {
		this.properties.put("voters", "a,b,a");
		assertInvalid("leadership.voters", "different member names");
		this.properties.put("lease", "1s");
		assertInvalid("leadership.lease", "2 seconds");
		this.properties.put("lease", "5s");
		this.properties.put("lock-delay", "-1s");
		assertInvalid("leadership.lock-delay", "0 seconds");
	}

	private void assertInvalid(String setting, String action) {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(this::voter).satisfies((failure) -> {
			assertThat(failure.setting()).isEqualTo(setting);
			assertThat(failure.action()).contains(action);
		});
	}

	private VoterSettings voter() {
		Map<String, String> prefixed = new HashMap<>();
		this.properties.forEach((name, value) -> prefixed.put("membership.leadership." + name, value));
		return new LeadershipSettings(new Binder(new MapConfigurationPropertySource(prefixed))
			.bindOrCreate("membership.leadership", MembershipLeadershipProperties.class)).createVoterSettings();
	}

}
