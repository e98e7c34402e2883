package io.membership.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.campaign.MemberTransitions.Condition;
import io.membership.gossip.MemberlistEvent;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemberTransitionsTests {

	private static final Set<Condition> COALESCING = Set.of(Condition.SERF, Condition.COALESCING);

	private static final Pattern EVENT_CLASS = Pattern.compile("`Member(\\w+)Event`");

	private static final ClusterMember ALIVE = ClusterMember.of("a", Map.of());

	private static final ClusterMember FAILED = ALIVE.withStatus(MemberStatus.FAILED);

	private final MemberTransitions listener = new MemberTransitions();

	@Test
	@Tag("checks")
	void theEventReferenceListsExactlyTheCheckedTransitions() throws IOException {
		List<List<String>> rows = Files.readAllLines(Path.of("../../docs/reference/events.md"))
			.stream()
			.dropWhile((line) -> !line.equals("<!-- transitions -->"))
			.dropWhile((line) -> !line.startsWith("| ---"))
			.skip(1)
			.takeWhile((line) -> line.startsWith("|"))
			.map((line) -> EVENT_CLASS.matcher(line).replaceAll((name) -> name.group(1).toLowerCase(Locale.ROOT)))
			.map((line) -> List.of(line.substring(1, line.lastIndexOf('|')).split("\\|", -1)))
			.toList();
		assertThat(MemberTransitions.parse(rows.stream())).containsExactlyInAnyOrderElementsOf(MemberTransitions.TABLE);
	}

	@Test
	void aDoubledJoinIsRejected() {
		assertThat(this.listener.check(MemberChange.JOINED, ALIVE, COALESCING)).isNull();
		assertThat(this.listener.check(MemberChange.JOINED, ALIVE, COALESCING))
			.isEqualTo("a was alive, and is alive after the event 'joined'");
	}

	@Test
	void aFailureThatIsReportedTwiceIsRejected() {
		this.listener.check(MemberChange.JOINED, ALIVE, COALESCING);
		assertThat(this.listener.check(MemberChange.FAILED, FAILED, COALESCING)).isNull();
		assertThat(this.listener.check(MemberChange.FAILED, FAILED, COALESCING))
			.isEqualTo("a was failed, and is failed after the event 'failed'");
	}

	/** The campaign itself uses only Serf's protocol. */
	@Test
	void memberlistsProtocolCausesNoTransitionThatIsMarkedForSerf() {
		SimulatedCluster cluster = SimulatedCluster.of(5).memberlist().seed(1).start();
		Random random = new Random(1);
		for (int round = 0; round < 60; round++) {
			SimulatedMember member = cluster.member(2 + random.nextInt(4));
			switch (member.isRunning() ? random.nextInt(5) : -1) {
				case 0 -> member.crash();
				case 1 -> member.stop();
				case 2 -> member.pause(Duration.ofSeconds(1 + random.nextInt(8)));
				case 3 -> cluster.partition(member);
				case 4 -> cluster.heal();
				default -> member.start().join(cluster.member(1));
			}
			cluster.advance(Duration.ofSeconds(10));
		}
		Set<MemberChange> seen = EnumSet.noneOf(MemberChange.class);
		List<String> violations = new ArrayList<>();
		for (MemberlistEvent event : cluster.member(1).memberEvents()) {
			seen.add(event.type());
			violations.add(this.listener.check(event.type(), event.member().toClusterMember(), Set.of()));
		}
		assertThat(violations).containsOnlyNulls();
		assertThat(seen).contains(MemberChange.JOINED, MemberChange.SUSPECTED, MemberChange.RECOVERED,
				MemberChange.FAILED, MemberChange.LEFT);
	}

}
