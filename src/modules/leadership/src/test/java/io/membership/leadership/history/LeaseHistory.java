package io.membership.leadership.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The times at which members held a role, by the monotonic clock that all processes of a
 * host share. Two times of one token are one tenure. A history is possible if no tenure
 * begins before the end of one with a lower token.
 */
final class LeaseHistory {

	private static final Pattern LINE = Pattern.compile("HELD (\\d+) (\\d+) (\\d+)");

	/**
	 * A tenure, as short as it can have been.
	 *
	 * @param member the member
	 * @param token the fencing token
	 * @param first time after the member had seen for the first time that it leads
	 * @param last time before it saw that for the last time
	 */
	record Tenure(String member, long token, long first, long last) {

		/** The line of a log from which {@link #read} makes the tenure again. */
		String line() {
			return "HELD " + this.token + " " + this.first + " " + this.last;
		}

	}

	private final List<Tenure> tenures = new ArrayList<>();

	void add(Tenure tenure) {
		this.tenures.add(tenure);
	}

	/** Adds what a member has written to its log. */
	void read(String member, String log) {
		TreeMap<Long, Tenure> byToken = new TreeMap<>();
		Matcher matcher = LINE.matcher(log);
		while (matcher.find()) {
			long token = Long.parseLong(matcher.group(1));
			byToken.put(token,
					new Tenure(member, token, Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3))));
		}
		this.tenures.addAll(byToken.values());
	}

	List<Tenure> tenures() {
		return this.tenures.stream().sorted(Comparator.comparing(Tenure::token)).toList();
	}

	/**
	 * Returns for how long no member had the role.
	 * @param from begin of the time that counts
	 * @param to its end
	 */
	Duration withoutHolder(long from, long to) {
		long free = 0;
		long held = from;
		for (Tenure tenure : tenures()) {
			free += Math.max(0, Math.min(tenure.first(), to) - held);
			held = Math.max(held, Math.min(tenure.last(), to));
		}
		return Duration.ofNanos(free + to - held);
	}

	/** Returns the pairs of tenures that cannot both be right. */
	List<String> contradictions() {
		List<Tenure> sorted = tenures();
		return sorted.stream()
			.flatMap((earlier) -> sorted.stream()
				.filter((later) -> later != earlier && later.token() >= earlier.token()
						&& (later.token() == earlier.token() || later.first() < earlier.last()))
				.flatMap((later) -> Stream.of(earlier + " and " + later)))
			.toList();
	}

}
