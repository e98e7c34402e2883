package io.membership.campaign;

import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** Describes how a member's view differs from the actual state. */
final class Difference {

	private Difference() {
	}

	static @Nullable String of(MemberRun observer, Map<String, String> seen, Map<String, String> truth) {
		if (seen.equals(truth)) {
			return null;
		}
		StringBuilder text = new StringBuilder(observer.toString());
		TreeMap<String, String> all = new TreeMap<>(truth);
		seen.forEach(all::putIfAbsent);
		for (String key : all.keySet()) {
			String view = seen.getOrDefault(key, "unknown");
			String is = truth.getOrDefault(key, "gone");
			if (!is.equals(view)) {
				text.append("; sees ").append(key).append(" as ").append(view).append(", which is ").append(is);
			}
		}
		return text.toString();
	}

}
