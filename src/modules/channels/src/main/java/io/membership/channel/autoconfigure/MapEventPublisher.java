package io.membership.channel.autoconfigure;

import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.properties.MapsProperties;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.ContextSubscriber;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.spring.internal.spi.PropertyValues;

import org.springframework.context.ApplicationContext;

/**
 * Holds the member's maps, and publishes their changes once the context is ready. Our
 * beans reach the maps through it, so that a test can mock {@code ReplicatedMaps}.
 */
final class MapEventPublisher extends ContextSubscriber {

	private final DefaultReplicatedMaps maps;

	MapEventPublisher(ApplicationContext context, ClusterRuntime runtime, PayloadConverter payloads) {
		super(context);
		LocalNode node = runtime.node();
		MapsProperties properties = MapsProperties.of(context.getEnvironment());
		this.maps = new DefaultReplicatedMaps(node.membership(), payloads,
				PropertyValues.resolveScope("maps.scope", properties.scope(), context.getEnvironment(), ""),
				properties.tombstoneTimeout(), (event) -> publish(node, event));
		addSubscription(this.maps.pauseEvents());
		// Not left to the StateWait, which may be built after the application's beans.
		if (StateWait.isEnabled(runtime)) {
			this.maps.deferLoaders(runtime.waitsForJoin());
		}
	}

	DefaultReplicatedMaps maps() {
		return this.maps;
	}

}
