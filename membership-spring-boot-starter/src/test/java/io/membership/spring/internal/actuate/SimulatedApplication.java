package io.membership.spring.internal.actuate;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.membership.cluster.Cluster;
import io.membership.gossip.Membership;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.internal.event.MembershipEventPublisher;
import io.membership.spring.internal.handler.QueryThreads;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.spi.LocalNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.jackson.EndpointJsonMapper;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * The starter's beans on a simulated member, without a web server. They are wired by
 * hand, because the auto-configuration takes longer than the simulation. Everything runs
 * on the test's thread, so the member must not receive queries.
 */
final class SimulatedApplication implements AutoCloseable {

	private static final JsonMapper JSON = createActuatorMapper();

	private final GenericApplicationContext context = new GenericApplicationContext();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final LocalNode node;

	private final ClusterTemplate template;

	private final ClusterEndpointWebExtension endpoint;

	SimulatedApplication(SimulatedCluster cluster, Membership member, Listener listener) {
		this.node = new LocalNode(awaitingFutures(cluster, member));
		this.template = ClusterTemplate.create(member, new JacksonPayloadCodec());
		this.endpoint = new ClusterEndpointWebExtension(
				new ClusterEndpoint(this.node, new TagSanitizer(List.of()), List.of()));
		new ClusterMeters(this.node, Tags.empty()).bindTo(this.registry);
		this.context.registerBean(MembershipEventPublisher.class, () -> new MembershipEventPublisher(this.context,
				() -> this.node, new QueryThreads(this.context.getEnvironment(), 1)));
		this.context.addApplicationListener(listener);
		this.context.refresh();
	}

	/**
	 * Returns a proxy that lets virtual time pass until each returned future is done. The
	 * endpoint blocks on these futures, and would otherwise time out.
	 */
	private static Membership awaitingFutures(SimulatedCluster cluster, Membership member) {
		Class<?> type = (member instanceof Cluster) ? InternalCluster.class : InternalMemberlist.class;
		return (Membership) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> {
					Object result = ReflectionUtils.invokeMethod(method, member, arguments);
					if (result instanceof CompletableFuture<?> future) {
						cluster.await(method.getName(), future::isDone, Duration.ofMinutes(1));
					}
					return result;
				});
	}

	private static JsonMapper createActuatorMapper() {
		try (var actuator = new AnnotationConfigApplicationContext(JacksonEndpointAutoConfiguration.class)) {
			return actuator.getBean(EndpointJsonMapper.class).get();
		}
	}

	static JsonNode toJson(Object value) {
		return JSON.readTree(JSON.writeValueAsString(value));
	}

	Instant now() {
		return this.node.membership().runtime().wallClock();
	}

	Membership membership() {
		return this.node.membership();
	}

	ClusterTemplate template() {
		return this.template;
	}

	ClusterEndpointWebExtension endpoint() {
		return this.endpoint;
	}

	JsonNode readCluster(List<String> statuses, List<String> tags) {
		return toJson(endpoint().cluster(statuses, tags, null, null).getBody());
	}

	JsonNode readMember(String name) {
		return toJson(endpoint().cluster(null, null, null, name).getBody());
	}

	/** Returns the values of a meter by one of its tags. */
	Map<String, Integer> readMeters(String name, String tag) {
		return this.registry.get(name)
			.meters()
			.stream()
			.collect(Collectors.toMap((meter) -> meter.getId().getTag(tag),
					(meter) -> (int) meter.measure().iterator().next().getValue()));
	}

	Health health() {
		return new ClusterHealthIndicator(this.node, this.node.membership().runtime()::nanoTime).health();
	}

	@Override
	public void close() {
		this.context.close();
	}

	@FunctionalInterface
	interface Listener extends ApplicationListener<MemberEvent> {

	}

}
