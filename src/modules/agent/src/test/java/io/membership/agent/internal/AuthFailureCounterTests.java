package io.membership.agent.internal;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How many wrong keys an address may try. */
class AuthFailureCounterTests {

	private long now;

	private final AuthFailureCounter keys = new AuthFailureCounter(1, () -> this.now);

	@Test
	void attemptsAreLimitedPerAddressRegardlessOfThePort() throws UnknownHostException {
		this.keys.recordFailure(address("192.0.2.1", 1));
		assertThat(this.keys.isOverLimit(address("192.0.2.1", 1))).isFalse();
		this.now += AuthFailureCounter.COUNTING_WINDOW.toNanos() / 2;
		this.keys.recordFailure(address("192.0.2.1", 2));
		assertThat(this.keys.isOverLimit(address("192.0.2.1", 3))).isTrue();
		assertThat(this.keys.isOverLimit(address("192.0.2.2", 1))).isFalse();
		this.now += AuthFailureCounter.COUNTING_WINDOW.toNanos() / 2;
		assertThat(this.keys.isOverLimit(address("192.0.2.1", 3))).isFalse();
	}

	@Test
	void addressesInOneIpv6NetworkCountAsOne() throws UnknownHostException {
		this.keys.recordFailure(address("2001:db8:0:1::1", 1));
		this.keys.recordFailure(address("2001:db8:0:1:ffff::2", 1));
		assertThat(this.keys.isOverLimit(address("2001:db8:0:1::3", 1))).isTrue();
		assertThat(this.keys.isOverLimit(address("2001:db8:0:2::1", 1))).isFalse();
	}

	@Test
	void theNumberOfRememberedAddressesIsBounded() throws UnknownHostException {
		for (int i = 0; i <= AuthFailureCounter.MAX_TRACKED_NETWORKS; i++) {
			SocketAddress address = address("10.0." + i / 256 + "." + i % 256, 1);
			this.keys.recordFailure(address);
			this.keys.recordFailure(address);
			assertThat(this.keys.isOverLimit(address)).isTrue();
		}
		assertThat(this.keys.isOverLimit(address("10.0.0.0", 1))).isFalse();
		assertThat(this.keys.isOverLimit(address("10.0.0.1", 1))).isTrue();
	}

	private static SocketAddress address(String ip, int port) throws UnknownHostException {
		return new InetSocketAddress(InetAddress.getByName(ip), port);
	}

}
