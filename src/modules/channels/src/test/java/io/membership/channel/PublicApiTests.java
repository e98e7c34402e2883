package io.membership.channel;

import io.membership.testing.PublicApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the API with {@code channels-public-api.txt}, which lists its types.
 */
@Tag("checks")
class PublicApiTests {

	private final PublicApi api = PublicApi.of("io.membership.channel");

	@Test
	void thePublicTypesMatchTheList() {
		assertThat(this.api.types()).containsExactlyElementsOf(PublicApi.readTypeList("/channels-public-api.txt"));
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
