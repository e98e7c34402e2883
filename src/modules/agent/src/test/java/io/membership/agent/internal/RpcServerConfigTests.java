package io.membership.agent.internal;

import java.net.InetSocketAddress;

import io.membership.ConfigException;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class RpcServerConfigTests {

	@Test
	@Verifies("security-rpc")
	void anAddressThatOthersCanReachNeedsAKey() {
		InetSocketAddress open = new InetSocketAddress("0.0.0.0", 7373);
		for (String none : new String[] { null, "" }) {
			assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> RpcServerConfig.of(open, none))
				.withMessageContaining("rpc.address")
				.withMessageContaining("rpc.auth-key");
		}
		assertThat(RpcServerConfig.of(open, "k").address()).isEqualTo(open);
		assertThat(RpcServerConfig.of(new InetSocketAddress("127.0.0.2", 1), null).authKey()).isNull();
	}

	@Test
	void anAddressThatCannotBeResolvedIsRefused() {
		InetSocketAddress unresolved = InetSocketAddress.createUnresolved("nowhere.invalid", 7373);
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> RpcServerConfig.of(unresolved, "k"))
			.withMessageContaining("nowhere.invalid");
	}

	@Test
	void theKeyIsNotShown() {
		assertThat(RpcServerConfig.of(new InetSocketAddress("127.0.0.1", RpcServerConfig.DEFAULT_PORT), "s3cret")
			.toString()).contains("hidden").doesNotContain("s3cret");
	}

}
