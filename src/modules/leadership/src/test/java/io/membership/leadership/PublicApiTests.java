package io.membership.leadership;

import io.membership.testing.PublicApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the API with {@code leadership-public-api.txt}, which lists its types.
 */
@Tag("checks")
class PublicApiTests {

	private final PublicApi api = PublicApi.of("io.membership.leadership");

	@Test
	void thePublicTypesMatchTheList() {
		assertThat(this.api.types()).containsExactlyElementsOf(PublicApi.readTypeList("/leadership-public-api.txt"));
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
