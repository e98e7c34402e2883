package io.membership.campaign;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * Follows the member events of one listener, and knows the transitions that the event
 * reference permits.
 */
public final class MemberTransitions {

	/** The status of a member that is new or was reaped. */
	public static final String NONE = "none";

	private static final String ANY = "none, alive, suspect, leaving, failed, left";

	/** The status before, the event, the status after, and what the row requires. */
	static final Set<Transition> TABLE = parse("""
			none, failed, left      | joined    | alive                   |
			none                    | joined    | leaving                 | Serf
			alive                   | updated   | alive                   |
			alive, suspect, leaving | updated   | leaving                 | Serf
			leaving                 | updated   | alive, suspect          | Serf
			alive                   | suspected | suspect                 |
			leaving                 | suspected | leaving                 | Serf
			suspect                 | recovered | alive                   |
			leaving                 | recovered | leaving                 | Serf
			alive, suspect          | failed    | failed                  |
			alive, suspect          | left      | left                    |
			leaving, failed         | left      | left                    | Serf
			failed                  | reaped    | failed                  | Serf
			left                    | reaped    | left                    | Serf
			alive, suspect, leaving | reaped    | failed                  |
			suspect                 | updated   | alive                   | coalescing
			failed, left            | joined    | leaving                 | coalescing
			leaving, left           | failed    | failed                  | coalescing
			left                    | reaped    | failed                  | coalescing
			any                     | joined    | alive, suspect, leaving | full queue
			alive, suspect, leaving | updated   | alive, suspect, leaving | full queue
			alive, leaving          | suspected | suspect, leaving        | full queue
			suspect, leaving        | recovered | alive, leaving          | full queue
			any                     | failed    | failed                  | full queue
			any                     | left      | left                    | full queue
			any                     | reaped    | failed, left            | full queue
			""".lines().map((line) -> List.of(line.split("\\|", -1))));

	private final Map<String, MemberStatus> statuses = new HashMap<>();

	/**
	 * Records an event.
	 * @param conditions what applies to the listener, besides {@link Condition#ALWAYS}
	 * @return a description of the event if the table does not permit it
	 */
	@Nullable String check(MemberChange type, ClusterMember member, Set<Condition> conditions) {
		MemberStatus before = (type == MemberChange.REAPED) ? this.statuses.remove(member.name())
				: this.statuses.put(member.name(), member.status());
		// A full queue can merge a join into an update. The starter then publishes a
		// join.
		boolean mergedJoin = conditions.contains(Condition.FULL_QUEUE) && type == MemberChange.UPDATED
				&& (before == null || !before.isPresent());
		MemberChange published = mergedJoin ? MemberChange.JOINED : type;
		String from = (before != null) ? text(before) : NONE;
		boolean permitted = Stream.concat(Stream.of(Condition.ALWAYS), conditions.stream())
			.anyMatch((condition) -> TABLE.contains(new Transition(from, published, member.status(), condition)));
		return permitted ? null : member.name() + " was " + from + ", and is " + text(member.status())
				+ " after the event '" + text(published) + "'";
	}

	/** Returns the transitions that require one of the conditions. */
	public static Set<Transition> requiring(Condition... conditions) {
		return TABLE.stream()
			.filter((transition) -> List.of(conditions).contains(transition.condition()))
			.collect(Collectors.toSet());
	}

	/**
	 * Expands rows whose first three cells are the transition, and last the condition.
	 */
	static Set<Transition> parse(Stream<List<String>> rows) {
		Set<Transition> transitions = new HashSet<>();
		rows.forEach((cells) -> {
			MemberChange event = MemberChange.valueOf(constant(cells.get(1)));
			String only = constant(cells.get(cells.size() - 1));
			Condition condition = only.isEmpty() ? Condition.ALWAYS : Condition.valueOf(only);
			for (String before : cells.get(0).replace("any", ANY).split(",")) {
				for (String after : cells.get(2).split(",")) {
					transitions
						.add(new Transition(before.strip(), event, MemberStatus.valueOf(constant(after)), condition));
				}
			}
		});
		return Collections.unmodifiableSet(transitions);
	}

	private static String constant(String cell) {
		return cell.strip().toUpperCase(Locale.ROOT).replace(' ', '_');
	}

	public static String text(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	/** What a transition requires. */
	public enum Condition {

		ALWAYS, SERF, COALESCING, FULL_QUEUE

	}

	/**
	 * One cell of the table.
	 *
	 * @param before the status in lower case, or {@link #NONE}
	 */
	public record Transition(String before, MemberChange event, MemberStatus after, Condition condition) {
	}

}
