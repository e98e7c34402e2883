package io.membership.agent;

import io.membership.testing.PublicApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the API with {@code agent-public-api.txt}, which lists its types.
 */
@Tag("checks")
class PublicApiTests {

	private final PublicApi api = PublicApi.of("io.membership.agent");

	@Test
	void thePublicTypesMatchTheList() {
		assertThat(this.api.types()).containsExactlyElementsOf(PublicApi.readTypeList("/agent-public-api.txt"));
	}

	@Test
	void everyTypeNamesTheVersionThatIntroducedIt() {
		assertThat(this.api.typesWithoutSince()).isEmpty();
	}

	@Test
	void noApiSignatureExposesAnInternalType() {
		assertThat(this.api.leakedInternalTypes()).isEmpty();
	}

}
