package io.membership.leadership.history;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Entries that a member wanted the voters to write.
 *
 * @param confirmed entries that the voters have confirmed
 * @param unconfirmed entries without an answer in time
 */
record Writes(long confirmed, long unconfirmed) {

	private static final Pattern LINE = Pattern.compile("WRITES (\\d+) (\\d+)");

	/** The line of a log from which {@link #read} makes these numbers again. */
	String line() {
		return "WRITES " + this.confirmed + " " + this.unconfirmed;
	}

	/** Returns the numbers at the end of a log. */
	static Writes read(String log) {
		Writes latest = new Writes(0, 0);
		Matcher matcher = LINE.matcher(log);
		while (matcher.find()) {
			latest = new Writes(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
		}
		return latest;
	}

	Writes plus(Writes other) {
		return new Writes(this.confirmed + other.confirmed, this.unconfirmed + other.unconfirmed);
	}

	Writes minus(Writes other) {
		return new Writes(this.confirmed - other.confirmed, this.unconfirmed - other.unconfirmed);
	}

}
