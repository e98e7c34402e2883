package io.membership.leadership.internal.session;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Command;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A group whose tokens were far ahead is replaced by an empty one. */
class TokenMemoryTests {

	private static final long AHEAD = 1L << 50;

	private final List<LocalVoter> groups = List.of(new LocalVoter(), new LocalVoter());

	private int current;

	private final VoterConnection member = new VoterConnection((group) -> this.groups.get(this.current).connect(group),
			() -> Optional.of(new VoterGroup(new UUID(1, this.current), List.of())));

	@Test
	void aMemberNeverGetsALowerTokenThanBefore() throws IOException {
		this.groups.get(0).connection().send(new Command.Floor(AHEAD));
		long before = token(this.member);
		this.current++;
		assertThat(token(this.member)).isGreaterThan(before).isGreaterThan(AHEAD);
	}

	@Test
	void anIdleMemberThatHasSeenATokenRaisesThoseOfOthers() throws IOException {
		this.groups.get(0).connection().send(new Command.Floor(AHEAD));
		long before = token(this.groups.get(0).connection());
		this.member.read("reports", Consistency.LEASED);
		this.current++;
		this.member.checkLeaderReachable();
		assertThat(token(this.groups.get(1).connection())).isGreaterThan(before);
	}

	@Test
	void noFloorMakesTokensOverflow() throws IOException {
		this.member.send(new Command.Floor(Long.MAX_VALUE));
		assertThat(token(this.member)).isPositive();
	}

	private static long token(VoterConnection connection) throws IOException {
		long session = connection.send(new Command.Open("member", 1000, 0)).value();
		return connection.send(new Command.Acquire(session, "reports")).value();
	}

}
