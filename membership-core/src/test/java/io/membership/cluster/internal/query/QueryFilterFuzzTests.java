package io.membership.cluster.internal.query;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.testing.Allocations;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as the filter of a query: this member matches or not, at a bounded cost. */
@Tag("ci")
class QueryFilterFuzzTests {

	private static final Map<String, String> TAGS = Map.of("role", "a".repeat(400), "zone", "eu-1b");

	static Stream<byte[]> filters() {
		return Stream
			.of(new SerfMessage.NodeFilter(List.of("self", "other")),
					new SerfMessage.TagFilter("zone", "^eu-[0-9]+[a-c]$"),
					new SerfMessage.TagFilter("role", "(a|b)*(a{2,30})+\\p{Greek}?"),
					new SerfMessage.TagFilter("role", "((a?){100}a{100})"))
			.map(SerfCodec::encodeFilter);
	}

	@MethodSource("filters")
	@Property
	void anyFilter(byte[] filter) {
		assertThat(Allocations.of(() -> QueryFilters.decode(List.of(filter), "self").matchesTags(TAGS)))
			.isLessThan(8 * 1024 * 1024);
	}

}
