package io.membership.catalog.internal.local;

import java.util.List;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class EntryBudgetTests {

	@Test
	void theServicesOfAMemberShareItsBytes() {
		EntryBudget room = new EntryBudget(new CatalogConfig.Limits(10, 300, 300));
		ServiceDefinition first = ServiceDefinition.of("first", 80).withTags(List.of("t".repeat(150)));
		ServiceDefinition second = first.withId("second");
		room.buildEntryAndReserveBytes(first, HealthStatus.PASSING, null);
		assertThatNoException().as("in place of itself").isThrownBy(() -> room.checkWithinLimits(first));
		assertThatIllegalArgumentException().isThrownBy(() -> room.checkWithinLimits(second))
			.withMessageEndingWith("limit of 300");
		room.releaseReservation(first.id());
		assertThatNoException().isThrownBy(() -> room.checkWithinLimits(second));
	}

}
