package io.membership.cluster.internal.base;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.campaign.MemberTransitions;
import io.membership.campaign.MemberTransitions.Condition;
import io.membership.campaign.MemberTransitions.Transition;
import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.cluster.SerfEvent.MembersChanged;
import io.membership.cluster.internal.config.DefaultCoalescing;
import io.membership.gossip.internal.delegate.Notice;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.NodeRuntime;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Derives what coalescing and a full queue add to the {@link MemberTransitions}, by
 * merging every short series of ordinary ones. The campaign reaches few of those rows.
 */
class MergedTransitionsTests {

	private static final Coalescing PERIODS = DefaultCoalescing.off()
		.withMemberPeriod(Duration.ofSeconds(3))
		.withMemberQuiescentPeriod(Duration.ofSeconds(1));

	private static final Set<Transition> ORDINARY = MemberTransitions.requiring(Condition.ALWAYS, Condition.SERF);

	private static final int MAX_MERGED = 4;

	private final Set<String> seen = new HashSet<>();

	@Test
	void coalescingAddsExactlyTheDocumentedTransitions() {
		SimulatedCluster cluster = SimulatedCluster.of(1).start();
		NodeRuntime runtime = InternalMembership.of(cluster.member(1).cluster()).runtime();
		forEachSeries((before, series) -> {
			List<MembersChanged> delivered = new ArrayList<>();
			EventCoalescing coalescing = new EventCoalescing(runtime, PERIODS,
					(event) -> delivered.add((MembersChanged) event));
			pathTo(before).forEach((step) -> coalescing.put(toEvent(step)));
			cluster.advance(PERIODS.memberPeriod());
			delivered.clear();
			series.forEach((step) -> coalescing.put(toEvent(step)));
			coalescing.close();
			String status = before;
			for (MembersChanged event : delivered) {
				MemberStatus after = event.members().get(0).status();
				this.seen.add(describe(status, event.type(), after));
				status = statusAfter(event.type(), after);
			}
		});
		assertThat(this.seen).containsExactlyInAnyOrderElementsOf(documented(Condition.COALESCING));
	}

	@Test
	void aFullQueueAddsExactlyTheDocumentedTransitions() {
		forEachSeries((before, series) -> {
			Transition last = series.get(series.size() - 1);
			MemberChange net = Notice.netEffect(series.get(0).event(), last.event());
			// The starter publishes a join instead of an update of an absent member.
			boolean absent = Set.of(MemberTransitions.NONE, "failed", "left").contains(before);
			this.seen.add(describe(before, (absent && net == MemberChange.UPDATED) ? MemberChange.JOINED : net,
					last.after()));
		});
		assertThat(this.seen).containsExactlyInAnyOrderElementsOf(documented(Condition.FULL_QUEUE));
	}

	private static void forEachSeries(BiConsumer<String, List<Transition>> action) {
		List<List<Transition>> all = ORDINARY.stream().map(List::of).toList();
		for (int length = 1; length <= MAX_MERGED; length++) {
			all.forEach((series) -> action.accept(series.get(0).before(), series));
			all = all.stream().flatMap(MergedTransitionsTests::extend).toList();
		}
	}

	private static Stream<List<Transition>> extend(List<Transition> series) {
		Transition last = series.get(series.size() - 1);
		return ORDINARY.stream()
			.filter((next) -> next.before().equals(statusAfter(last.event(), last.after())))
			.map((next) -> Stream.concat(series.stream(), Stream.of(next)).toList());
	}

	/** Returns the events that bring a new member into a status. */
	private static List<Transition> pathTo(String status) {
		return status.equals(MemberTransitions.NONE) ? List.of()
				: ORDINARY.stream()
					.filter((first) -> first.before().equals(MemberTransitions.NONE))
					.flatMap((first) -> extend(List.of(first)))
					.filter((path) -> statusAfter(path.get(1).event(), path.get(1).after()).equals(status))
					.min((one, other) -> one.toString().compareTo(other.toString()))
					.orElseThrow();
	}

	private static MembersChanged toEvent(Transition step) {
		boolean statusOnly = step.event().isSuspicion() || (step.event() == MemberChange.UPDATED
				&& !step.before().equals(MemberTransitions.text(step.after())));
		return new MembersChanged(step.event(), List.of(ClusterMember.of("a", Map.of()).withStatus(step.after())),
				statusOnly);
	}

	private static String statusAfter(MemberChange event, MemberStatus after) {
		return (event == MemberChange.REAPED) ? MemberTransitions.NONE : MemberTransitions.text(after);
	}

	private static Set<String> documented(Condition condition) {
		return MemberTransitions.requiring(Condition.ALWAYS, Condition.SERF, condition)
			.stream()
			.map((row) -> describe(row.before(), row.event(), row.after()))
			.collect(Collectors.toSet());
	}

	private static String describe(String before, MemberChange event, MemberStatus after) {
		return before + " " + event + " " + after;
	}

}
