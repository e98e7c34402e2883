package io.membership.leadership.internal.voter;

import java.net.InetAddress;
import java.util.UUID;

import io.membership.MemberStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class VoterTagTests {

	private static final String ID = "one/0123456789abcdef";

	private final GossipView gossip = new GossipView();

	@Test
	void theMembersAddressIsUsedUnlessTheTagHasAnother() throws Exception {
		this.gossip.put("one", MemberStatus.ALIVE,
				new VoterTag("", 7, "0123456789abcdef", "00000000", null).toTagValue());
		assertThat(this.gossip.voters().find(ID).getAddress()).isEqualTo(InetAddress.getLoopbackAddress());
		assertThat(this.gossip.voters().find(ID).getPort()).isEqualTo(7);
		this.gossip.put("one", MemberStatus.ALIVE,
				new VoterTag("::1", 7, "0123456789abcdef", "00000000", new UUID(1, 2)).toTagValue());
		assertThat(this.gossip.voters().find(ID).getAddress()).isEqualTo(InetAddress.getByName("::1"));
		assertThat(this.gossip.voters().largestGroup().orElseThrow().id()).isEqualTo(new UUID(1, 2));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "x", ":99999/0123456789abcdef/00000000/", "evil.example:1/0123456789abcdef/00000000/",
			":1/0123456789ABCDEF/00000000/", ":1/0123456789abcdef/00000000/no-uuid", ":1/../../etc/",
			":1/0123456789abcdef/00000000/+" })
	void aMemberWithAnInvalidTagIsNotAVoter(String tag) {
		this.gossip.put("one", MemberStatus.ALIVE, tag);
		assertThat(this.gossip.voters().allVoters()).isEmpty();
	}

	@Test
	void anInvalidAddressFallsBackToTheMembersAddress() {
		this.gossip.put("one", MemberStatus.ALIVE, ":::::::::::1:7/0123456789abcdef/00000000/");
		assertThat(this.gossip.voters().find(ID).getAddress()).isEqualTo(InetAddress.getLoopbackAddress());
	}

}
