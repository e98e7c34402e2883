package io.membership.coordination;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MissingMembersTests {

	private static final Instant BEGIN = Instant.EPOCH;

	private final MissingMembers missing = new MissingMembers(Set.of("former"), BEGIN, minutes(10), minutes(60));

	@Test
	void aMemberOfThePreviousRunCountsUntilItIsMetOrTheWindowEnds() {
		assertThat(look(0)).isEqualTo(1);
		assertThat(look(59)).isEqualTo(1);
		assertThat(look(60)).isZero();
	}

	@Test
	void aMemberOfThePreviousRunThatHasLeftSinceDoesNotCountAgain() {
		look(1, member("former", MemberStatus.ALIVE));
		look(2, member("former", MemberStatus.LEFT));
		assertThat(look(3)).isZero();
	}

	@Test
	void aFailedMemberCountsOnceItIsNoLongerListed() {
		assertThat(look(1, member("former", MemberStatus.FAILED))).isZero();
		assertThat(look(11)).isEqualTo(1);
		assertThat(look(60)).isZero();
	}

	@Test
	void aFailedMemberThatIsNotListedForItsTimeWasRemoved() {
		look(1, member("former", MemberStatus.FAILED));
		assertThat(look(5)).isZero();
		assertThat(look(20)).isZero();
	}

	private int look(int minute, ClusterMember... members) {
		return this.missing.look(List.of(members), BEGIN.plus(minutes(minute)));
	}

	private static ClusterMember member(String name, MemberStatus state) {
		return new ClusterMember(name, new InetSocketAddress("10.0.0.1", 1), Map.of(), state, false, BEGIN, 0,
				new ProtocolVersions(1, 5, 2, 2, 5, 4), null);
	}

	private static Duration minutes(int count) {
		return Duration.ofMinutes(count);
	}

}
