package io.membership.agent.internal.handler;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.SerfEvent;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/**
 * Input of a program for one event: the variables and the standard input that Serf
 * provides.
 * <p>
 * Names and tags are untrusted text. Control characters in them are escaped (tab and line
 * feed as in Serf, carriage return as {@code \r}, others as {@code \xNN}), so a member
 * can neither forge another member's line nor end a variable early; a value that an old
 * shell would take for a function gets a backslash before it. Payloads are passed
 * unchanged, on standard input only.
 *
 * @param eventDescription describes the event in the log
 * @param environment additional environment variables
 * @param input standard input of the program
 * @param query the query that the output answers; {@code null} for none
 */
record Invocation(String eventDescription, Map<String, String> environment, byte[] input,
		@Nullable ReceivedQuery query) {

	private static final String ROLE_TAG = "role";

	/**
	 * Describes an event.
	 * @param event a membership change, user event or query
	 * @param selfName name of this member
	 * @param selfTags its current tags
	 */
	static Invocation of(SerfEvent event, String selfName, Map<String, String> selfTags) {
		Map<String, String> environment = new LinkedHashMap<>();
		environment.put("SERF_SELF_NAME", escape(selfName));
		environment.put("SERF_SELF_ROLE", escape(selfTags.getOrDefault(ROLE_TAG, "")));
		selfTags.forEach((tag, value) -> environment.putIfAbsent(tagVariableName(tag), escape(value)));
		return switch (event) {
			case SerfEvent.MembersChanged membership -> {
				String type = membership.type().serfName();
				environment.put("SERF_EVENT", type);
				String lines = membership.members()
					.stream()
					.map(Invocation::formatMemberLine)
					.collect(Collectors.joining());
				yield new Invocation(type, environment, lines.getBytes(StandardCharsets.UTF_8), null);
			}
			case SerfEvent.User user -> {
				environment.put("SERF_EVENT", "user");
				environment.put("SERF_USER_EVENT", escape(user.name()));
				environment.put("SERF_USER_LTIME", Long.toUnsignedString(user.time()));
				yield new Invocation("user:" + user.name(), environment, withTrailingNewline(user.payload()), null);
			}
			case SerfEvent.Query(ReceivedQuery query) -> {
				environment.put("SERF_EVENT", "query");
				environment.put("SERF_QUERY_NAME", escape(query.name()));
				environment.put("SERF_QUERY_LTIME", Long.toUnsignedString(query.time()));
				yield new Invocation("query:" + query.name(), environment, withTrailingNewline(query.payload()), query);
			}
			case SerfEvent.NameConflict _ ->
				throw new IllegalArgumentException("Event handlers do not support the event type NameConflict");
		};
	}

	/**
	 * Returns the variable name for a tag. The prefix keeps a tag from overriding a
	 * variable such as {@code PATH}.
	 */
	static String tagVariableName(String tag) {
		return "SERF_TAG_" + tag.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
	}

	/** Escapes text from the network for use in a variable and in a field of a line. */
	static String escape(String wireText) {
		StringBuilder clean = new StringBuilder(wireText.length());
		if (wireText.startsWith("() {")) {
			clean.append('\\');
		}
		for (int i = 0; i < wireText.length(); i++) {
			char c = wireText.charAt(i);
			switch (c) {
				case '\t' -> clean.append("\\t");
				case '\n' -> clean.append("\\n");
				case '\r' -> clean.append("\\r");
				default -> {
					if (Character.isISOControl(c)) {
						clean.append(String.format(Locale.ROOT, "\\x%02x", (int) c));
					}
					else {
						clean.append(c);
					}
				}
			}
		}
		return clean.toString();
	}

	private static String formatMemberLine(ClusterMember member) {
		String tags = member.tags()
			.entrySet()
			.stream()
			.map((tag) -> escape(tag.getKey()) + "=" + escape(tag.getValue()))
			.collect(Collectors.joining(","));
		String role = Objects.requireNonNullElse(member.tags().get(ROLE_TAG), "");
		return escape(member.name()) + "\t" + NetUtil.toAddressString(member.address().getAddress()) + "\t"
				+ escape(role) + "\t" + tags + "\n";
	}

	/** Ends with a line feed, so that line-wise readers see the last line. */
	private static byte[] withTrailingNewline(byte[] payload) {
		if (payload.length == 0 || payload[payload.length - 1] == '\n') {
			return payload;
		}
		return ByteBuffer.allocate(payload.length + 1).put(payload).put((byte) '\n').array();
	}

}
