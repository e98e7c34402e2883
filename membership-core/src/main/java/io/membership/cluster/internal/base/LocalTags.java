package io.membership.cluster.internal.base;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The tags that the application has set for this member. Thread-safe. */
public final class LocalTags {

	private volatile Map<String, String> tags;

	public LocalTags(Map<String, String> tags) {
		this.tags = sortedCopy(tags);
	}

	/** Returns the tags sorted by name. */
	public Map<String, String> get() {
		return this.tags;
	}

	public void set(Map<String, String> changed) {
		this.tags = sortedCopy(changed);
	}

	private static Map<String, String> sortedCopy(Map<String, String> tags) {
		return Collections.unmodifiableMap(new TreeMap<>(tags));
	}

}
