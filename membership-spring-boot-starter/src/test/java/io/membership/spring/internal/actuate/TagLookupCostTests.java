package io.membership.spring.internal.actuate;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.actuate.MembershipSanitizingAutoConfiguration;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;

@Tag("ci")
class TagLookupCostTests {

	private final List<ClusterMember> members = IntStream.range(0, 2000)
		.mapToObj((i) -> ClusterMember.of("orders-" + i,
				Map.of("role", "service-" + i % 200, "zone", "eu-" + i % 4, "version", "1.4.2", "pod", "pod-" + i)))
		.toList();

	@Test
	void aLookupByTagAllocatesOnlyItsResult() {
		ClusterTemplate template = mock(ClusterTemplate.class, CALLS_REAL_METHODS);
		given(template.members()).willReturn(this.members);
		Map<String, String> tags = Map.of("zone", "eu-3", "role", "service-7");
		assertThat(template.members(tags)).hasSize(10);
		// The mock accounts for most of this.
		assertThat(Allocations.of(() -> template.members(tags))).isLessThan(16_000);
	}

	@Test
	void theEndpointAllocatesInProportionToItsReply() {
		ClusterEndpoint endpoint = endpoint();
		int replyBytes = new JsonMapper().writeValueAsBytes(endpoint.cluster(null, null, null)).length;
		assertThat(Allocations.of(() -> endpoint.cluster(null, null, null))).isLessThan(16L * replyBytes);
	}

	@Test
	void theEndpointDoesNotMaskTheTagsOfMembersThatItOmits() {
		ClusterEndpoint endpoint = endpoint();
		List<String> tags = List.of("role=service-7");
		assertThat(endpoint.cluster(null, tags, null).members()).hasSize(10);
		assertThat(Allocations.of(() -> endpoint.cluster(null, tags, null))).isLessThan(200_000);
	}

	private ClusterEndpoint endpoint() {
		InternalCluster self = InternalCluster.of(SimulatedCluster.of(1).start().member(1).cluster());
		InternalCluster large = (InternalCluster) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { InternalCluster.class },
				(proxy, method, arguments) -> method.getName().equals("allMembers") ? this.members
						: method.invoke(self, arguments));
		try (var context = new AnnotationConfigApplicationContext(MembershipSanitizingAutoConfiguration.class)) {
			return new ClusterEndpoint(new LocalNode(large),
					new TagSanitizer(List.of(context.getBean(SanitizingFunction.class))), List.of());
		}
	}

}
