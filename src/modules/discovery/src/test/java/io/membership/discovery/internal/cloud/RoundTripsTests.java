package io.membership.discovery.internal.cloud;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.cluster.internal.InternalCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

class RoundTripsTests {

	private final RoundTrips roundTrips = spy(new RoundTrips(mock(InternalCluster.class)));

	@ParameterizedTest
	@CsvSource({ "1 2 40, 0 1", "80 30 44 46, 1 2", "5 5 5, 0 1 2", "90, 0", "- 80 -, 1", "- -, 0 1" })
	void theNearestInstancesAreCalled(String milliseconds, String called) {
		String[] distances = milliseconds.split(" ");
		for (int i = 0; i < distances.length; i++) {
			Optional<Duration> distance = distances[i].equals("-") ? Optional.empty()
					: Optional.of(Duration.ofMillis(Long.parseLong(distances[i])));
			willReturn(distance).given(this.roundTrips).estimateToMember("" + i);
		}
		List<ServiceInstance> instances = Stream.iterate(0, (i) -> i < distances.length, (i) -> i + 1)
			.<ServiceInstance>map((i) -> MembershipServiceInstance.of(new CatalogInstance("" + i,
					ServiceDefinition.of("stock", 80).withAddress("10.0.0.1"), HealthStatus.PASSING, false)))
			.toList();
		assertThat(this.roundTrips.selectNearest(instances)).extracting(ServiceInstance::getInstanceId)
			.containsExactly(Stream.of(called.split(" ")).map((i) -> i + ":stock").toArray(String[]::new));
	}

	@Test
	void instancesOfAnotherRegistryAreCalledIfThereAreNoOthers() {
		List<ServiceInstance> other = List
			.of(new DefaultServiceInstance("x", "stock", "10.0.0.9", 80, false, Map.of()));
		assertThat(this.roundTrips.selectNearest(other)).isEqualTo(other);
	}

}
