package io.membership.simulation.internal;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistEvent;

/** Formats events and durations for the timeline. */
public final class Descriptions {

	private Descriptions() {
	}

	public static String of(Object entry) {
		return switch (entry) {
			case MemberlistEvent event -> of(event.type(), event.member().name());
			case SerfEvent event -> of(event);
			default -> entry.toString();
		};
	}

	private static String of(SerfEvent event) {
		return switch (event) {
			case SerfEvent.MembersChanged change -> {
				String names = change.members().stream().map(ClusterMember::name).collect(Collectors.joining(", "));
				yield (change.statusOnly() && change.type() == MemberChange.UPDATED)
						? "sees " + names + " as " + change.members().get(0).status().serfName()
						: of(change.type(), names);
			}
			case SerfEvent.User user ->
				"receives the event '" + user.name() + "' " + new String(user.payload(), StandardCharsets.UTF_8);
			case SerfEvent.Query(var query) -> "receives the query '" + query.name() + "' of " + query.source();
			case SerfEvent.NameConflict conflict ->
				(conflict.lost() ? "loses" : "keeps") + " the name " + conflict.name();
		};
	}

	private static String of(MemberChange type, String names) {
		return switch (type) {
			case JOINED -> "sees " + names + " join";
			case UPDATED -> "sees " + names + " update its tags";
			case SUSPECTED -> "suspects " + names;
			case RECOVERED -> "no longer suspects " + names;
			case LEFT -> "sees " + names + " leave";
			case FAILED -> "sees " + names + " fail";
			case REAPED -> "sees " + names + " be forgotten";
		};
	}

	public static String of(Duration duration) {
		return String.format(Locale.ROOT, "%.3f s", duration.toNanos() / 1e9);
	}

}
