package io.membership.leadership.history;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Voters with a round trip of 250 ms, at which a new TLS connection is expensive. */
@Tag("slow")
@RequiresVirtualNetwork
@RequiresProgram("go")
class DistantVotersTests {

	@Test
	void bothRemainingMembersReachANewLeadingVoter(@TempDir Path directory) {
		try (VotersOnHosts members = new VotersOnHosts(directory, 0)) {
			members.start();
			members.awaitRunningVoters();
			members.voters().forEach((voter) -> members.delay(voter, Duration.ofMillis(125)));
			String leading = members.leadingVoter();
			List<String> remaining = new ArrayList<>(members.voters());
			remaining.remove(leading);
			members.network().partition(List.of(members.host(leading)));
			long start = System.nanoTime();
			members.awaitWrites(remaining);
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(30));
		}
	}

}
