package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.wire.Message.NodeState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class MemberTests {

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.1", "2001:db8::1" })
	void aMemberReturnsTheValuesThatItWasGiven(String host) {
		InetSocketAddress address = new InetSocketAddress(host, 65535);
		Member member = memberAt(address);
		assertThat(member.address()).isEqualTo(address);
		assertThat(member.status()).isEqualTo(MemberStatus.LEFT);
		assertThat(member.metadataAsText()).isEqualTo("x");
		assertThat(member.incarnation()).isEqualTo(0xffff_ffffL);
		assertThat(member).isEqualTo(memberAt(address))
			.hasSameHashCodeAs(memberAt(address))
			.isNotEqualTo(memberAt(new InetSocketAddress(host, 1)));
	}

	@Test
	void anUnresolvedAddressIsRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> memberAt(InetSocketAddress.createUnresolved("seed.example", 7946)))
			.withMessageContaining("seed.example");
	}

	/** An exchange skips an entry that equals the known one. */
	@Test
	void statesAreEqualOnlyIfAllTheirFieldsAre() {
		NodeState state = new NodeState("a", bytes(1), 1, bytes(1), 1, 1, bytes(1), 1, 1);
		NodeState same = new NodeState("a", bytes(1), 1, bytes(1), 1, 1, bytes(1), 1, 1);
		assertThat(state).isEqualTo(same)
			.hasSameHashCodeAs(same)
			.isNotIn(List.of(new NodeState("b", bytes(1), 1, bytes(1), 1, 1, bytes(1), 1, 1),
					new NodeState("a", bytes(2), 1, bytes(1), 1, 1, bytes(1), 1, 1),
					new NodeState("a", bytes(1), 2, bytes(1), 1, 1, bytes(1), 1, 1),
					new NodeState("a", bytes(1), 1, bytes(2), 1, 1, bytes(1), 1, 1),
					new NodeState("a", bytes(1), 1, bytes(1), 2, 1, bytes(1), 1, 1),
					new NodeState("a", bytes(1), 1, bytes(1), 1, 2, bytes(1), 1, 1),
					new NodeState("a", bytes(1), 1, bytes(1), 1, 1, bytes(2), 1, 1),
					new NodeState("a", bytes(1), 1, bytes(1), 1, 1, bytes(1), 2, 1),
					new NodeState("a", bytes(1), 1, bytes(1), 1, 1, bytes(1), 1, 2)));
	}

	private static Member memberAt(InetSocketAddress address) {
		return new DefaultMember("a", address, MemberStatus.LEFT, bytes('x'), 0xffff_ffffL, ProtocolVersions.UNKNOWN,
				Instant.EPOCH);
	}

	private static byte[] bytes(int value) {
		return new byte[] { (byte) value };
	}

}
