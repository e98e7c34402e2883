package io.membership.coordination;

import java.util.Map;

/**
 * A key whose owner the application watches.
 *
 * @param key the key
 * @param tags tags that an owner must have
 */
record OwnedKey(String key, Map<String, String> tags) {

	OwnedKey {
		tags = Map.copyOf(tags);
	}

}
