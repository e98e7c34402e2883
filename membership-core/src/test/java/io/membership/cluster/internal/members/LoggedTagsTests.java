package io.membership.cluster.internal.members;

import java.util.Map;

import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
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
			.isEqualTo("{TOKEN=******, api-key=******, dbPassword=******, keyboard=de, url=******}");
	}

	@Test
	void theConfigurationHidesThem() {
		Map<String, String> tags = Map.of("db", "jdbc:h2:mem:shop;password=hunter2", "zone", "eu");
		ClusterConfig config = ClusterConfig.of(MemberlistConfig.lan("a")).withTags(tags);
		assertThat(config.toString()).contains("zone=eu").doesNotContain("hunter2");
		assertThat(config.tags()).isEqualTo(tags);
	}

}
