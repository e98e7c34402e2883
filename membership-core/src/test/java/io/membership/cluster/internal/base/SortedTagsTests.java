package io.membership.cluster.internal.base;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SortedTagsTests {

	private final Map<String, String> source = new HashMap<>(Map.of("zone", "a", "role", "web", "", "zone"));

	private final Map<String, String> tags = SortedTags.copyOf(this.source);

	@Test
	void theTagsBehaveLikeASortedMap() {
		assertThat(this.tags).containsExactlyEntriesOf(new TreeMap<>(this.source))
			.isEqualTo(this.source)
			.hasSameHashCodeAs(this.source)
			.hasToString("{=zone, role=web, zone=a}")
			.doesNotContainKeys("web", "a", "zz");
		assertThat(this.source).isEqualTo(this.tags);
	}

	@Test
	void theTagsNeverChange() {
		this.source.clear();
		assertThatThrownBy(() -> this.tags.put("role", "db")).isInstanceOf(UnsupportedOperationException.class);
		assertThatThrownBy(() -> this.tags.remove("role")).isInstanceOf(UnsupportedOperationException.class);
		assertThatThrownBy(this.tags::clear).isInstanceOf(UnsupportedOperationException.class);
		assertThat(SortedTags.copyOf(this.tags)).isSameAs(this.tags).hasSize(3);
	}

}
