package io.membership.internal.runtime.stream;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.stream.IntStream;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StreamLimitsTests {

	private static final InetAddress FIRST = new InetSocketAddress("192.0.2.1", 0).getAddress();

	private static final InetAddress SECOND = new InetSocketAddress("192.0.2.2", 0).getAddress();

	private final StreamLimits limits = new StreamLimits(5, 3);

	@Test
	void eachAddressHasItsOwnLimitWithinTheTotal() {
		assertThat(countAdmitted(FIRST)).isEqualTo(3);
		assertThat(countAdmitted(SECOND)).isEqualTo(2);
	}

	@Test
	@Verifies("bound-streams")
	void eachReleaseMakesRoomForOneStreamWhileOthersOfItsAddressStayOpen() {
		countAdmitted(FIRST);
		for (int released = 1; released <= 3; released++) {
			IntStream.range(0, released).forEach((i) -> this.limits.release(FIRST));
			assertThat(countAdmitted(FIRST)).isEqualTo(released);
		}
	}

	@Test
	void aReleaseMakesRoomInTheTotalForAnotherAddress() {
		countAdmitted(FIRST);
		countAdmitted(SECOND);
		this.limits.release(FIRST);
		assertThat(countAdmitted(SECOND)).isOne();
		assertThat(countAdmitted(FIRST)).isZero();
	}

	private long countAdmitted(InetAddress from) {
		return IntStream.range(0, 10).filter((i) -> this.limits.tryAcquire(from)).count();
	}

}
