package io.membership.spring.internal;

import java.util.Map;
import java.util.TreeMap;

/** Converts tag values to the regular expressions that Serf's queries filter by. */
public final class TagExpressions {

	private TagExpressions() {
	}

	/** Returns expressions that match exactly these values. */
	public static Map<String, String> exactly(Map<String, String> tags) {
		Map<String, String> expressions = new TreeMap<>(tags);
		expressions.replaceAll((tag, value) -> "^" + value.replaceAll("\\p{Punct}", "\\\\$0") + "$");
		return expressions;
	}

}
