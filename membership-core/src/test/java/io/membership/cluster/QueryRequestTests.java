package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class QueryRequestTests {

	private final QueryRequest request = QueryRequest.of("load", new byte[] { 1 });

	@Test
	void requestsAreEqualIfAllTheirPartsAre() {
		QueryRequest same = QueryRequest.of("load", new byte[] { 1 });
		assertThat(this.request).isEqualTo(same)
			.hasSameHashCodeAs(same)
			.isNotIn(QueryRequest.of("other", new byte[] { 1 }), QueryRequest.of("load", new byte[] { 2 }),
					same.toNodes(List.of("a")), same.toTags(Map.of("role", "web")), same.withAck(true),
					same.withRelayFactor(1), same.withTimeout(Duration.ofSeconds(1)));
	}

	@Test
	void thePayloadIsNotShown() {
		assertThat(this.request).hasToString("QueryRequest[load, 1 bytes]");
	}

}
