package io.membership.discovery;

import java.net.InetSocketAddress;
import java.time.Instant;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;

/** Creates members for tests that mock the {@code Memberlist}. */
public final class Members {

	private Members() {
	}

	public static Member alive(String name, String address) {
		return new DefaultMember(name, new InetSocketAddress(address, 7946), MemberStatus.ALIVE, new byte[0], 1,
				new ProtocolVersions(1, 5, 2, 0, 0, 0), Instant.EPOCH);
	}

}
