package io.membership.simulation;

import io.membership.testing.PublicApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the API with {@code public-api.txt}, which lists its types: a change of the
 * API shows as a change of that file. Public types that are internal are no API, and no
 * signature of the API shows them.
 */
@Tag("checks")
class PublicApiTests {

	private final PublicApi api = PublicApi.of("io.membership.simulation");

	@Test
	void thePublicTypesMatchTheList() {
		assertThat(this.api.types()).containsExactlyElementsOf(PublicApi.readTypeList("/public-api.txt"));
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
