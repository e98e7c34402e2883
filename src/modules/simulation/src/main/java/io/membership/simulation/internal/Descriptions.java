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
		if (entry instanceof MemberlistEvent event) {
			return of(event.type(), event.member().name());
		}
		return (entry instanceof SerfEvent event) ? of(event) : entry.toString();
	}

	private static String of(SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			String names = change.members().stream().map(ClusterMember::name).collect(Collectors.joining(", "));
			return (change.statusOnly() && change.type() == MemberChange.UPDATED)
					? "sees " + names + " as " + change.members().get(0).status().serfName() : of(change.type(), names);
		}
		if (event instanceof SerfEvent.User user) {
			return "receives the event '" + user.name() + "' " + new String(user.payload(), StandardCharsets.UTF_8);
		}
		if (event instanceof SerfEvent.Query query) {
			return "receives the query '" + query.query().name() + "' of " + query.query().source();
		}
		if (event instanceof SerfEvent.NameConflict conflict) {
			return (conflict.lost() ? "loses" : "keeps") + " the name " + conflict.name();
		}
		return event.toString();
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
