package io.membership.console.internal.history;

import org.jspecify.annotations.Nullable;

/**
 * An event as observed by the local member. Names and texts are untrusted.
 *
 * @param id the ID of the entry; IDs increase, even across restarts of the application
 * @param time when the event was observed, according to the local clock, in ISO 8601
 * whatever the application's JSON settings
 * @param kind the kind of event, such as {@code joined} or {@code query}
 * @param member name of the member that the event is about, or that sent it; {@code null}
 * if it is unknown or the event is about the cluster
 * @param name name of the user event or query; {@code null} for others
 * @param text details, at most 500 characters; {@code null} for none
 */
public record HistoryEntry(long id, String time, String kind, @Nullable String member, @Nullable String name,
		@Nullable String text) {

	private static final int MAX_TEXT_LENGTH = 500;

	/** Truncates the texts, so that the size of a history is bounded. */
	public HistoryEntry {
		member = truncateText(member);
		name = truncateText(name);
		text = truncateText(text);
	}

	private static @Nullable String truncateText(@Nullable String text) {
		return (text == null || text.length() <= MAX_TEXT_LENGTH) ? text
				: text.substring(0, MAX_TEXT_LENGTH - 1) + "\u2026";
	}

}
