package io.membership.nemesis;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.testing.GoEvent;
import io.membership.testing.Json;
import org.jspecify.annotations.Nullable;

/**
 * An event that a member has logged.
 *
 * @param what the kind of event
 * @param subject the name of the member, or of the user event
 */
record LoggedEvent(Kind what, String subject) {

	/** A line of Serf's log, or one of {@link JavaMember}. */
	private static final Pattern WORDS = Pattern.compile("(EventMember(?:Join|Failed|Leave)|user-event): (\\S+)");

	/** The kinds of events. */
	enum Kind {

		/** A member is present. */
		JOINED,
		/** A member has failed. */
		FAILED,
		/** A member has left. */
		LEFT,
		/** A user event. */
		EVENT

	}

	/**
	 * Reads a line that a member has printed.
	 * @return {@code null} if the line has no event
	 */
	static @Nullable LoggedEvent of(String line) {
		if (line.startsWith("{\"event\":")) {
			return (GoEvent.of(Json.parseObject(line)) instanceof GoEvent.Membership change) ? of(change) : null;
		}
		Matcher matcher = WORDS.matcher(line);
		if (!matcher.find()) {
			return null;
		}
		return new LoggedEvent(switch (matcher.group(1)) {
			case "EventMemberJoin" -> Kind.JOINED;
			case "EventMemberFailed" -> Kind.FAILED;
			case "EventMemberLeave" -> Kind.LEFT;
			default -> Kind.EVENT;
		}, matcher.group(2));
	}

	private static @Nullable LoggedEvent of(GoEvent.Membership change) {
		return switch (change.kind()) {
			case JOIN -> new LoggedEvent(Kind.JOINED, change.node().name());
			case LEAVE ->
				new LoggedEvent("left".equals(change.node().state()) ? Kind.LEFT : Kind.FAILED, change.node().name());
			case UPDATE -> null;
		};
	}

}
