package io.membership.cluster.internal.members;

import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LoggedTagsTests {

	@Test
	void tagsAreSortedAndEscaped() {
		assertThat(LoggedTags.format(Map.of("zone", "a\nb", "role", "web"))).isEqualTo("{role=web, zone=a\\nb}");
	}

	@Test
	void valuesThatLookLikeSecretsAreHidden() {
		assertThat(LoggedTags.format(
				Map.of("dbPassword", "x", "api-key", "x", "TOKEN", "x", "keyboard", "de", "url", "http://me:pw@host/")))
			.isEqualTo("{TOKEN=******, api-key=******, dbPassword=******, keyboard=de, url=http://******@host/}");
	}

}
