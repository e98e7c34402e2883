package io.membership.leadership.internal.voter;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.MemberDetails;
import org.jspecify.annotations.Nullable;

/** What gossip shows in a test. */
final class GossipView {

	static final List<String> NAMES = List.of("a", "b", "c");

	private final Map<String, ClusterMember> members = new ConcurrentSkipListMap<>();

	GossipedVoters voters() {
		return voters(false);
	}

	GossipedVoters voters(boolean tls) {
		return new GossipedVoters(() -> new ArrayList<>(this.members.values()), tls);
	}

	void put(VoterFile voter) {
		put(voter, MemberStatus.ALIVE);
	}

	void put(VoterFile voter, MemberStatus state) {
		put(voter.member(), state,
				new VoterTag("", 7947, voter.storageId(), voter.voterListHash(), voter.group()).toTagValue());
	}

	void put(String name, MemberStatus state, String tag) {
		InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946);
		this.members.put(name, new MemberDetails(name, address, Map.of(VoterTag.NAME, tag), state, false, Instant.EPOCH,
				1, new ProtocolVersions(1, 5, 2, 2, 5, 5), null, false, 0, false));
	}

	/** A voter whose number is the last digit of its directory's. */
	static VoterFile voter(String name, int number, @Nullable UUID group) {
		return new VoterFile(name, "000000000000000" + number, NAMES, group, List.of(), group != null);
	}

}
