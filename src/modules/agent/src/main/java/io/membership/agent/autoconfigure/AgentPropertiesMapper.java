package io.membership.agent.autoconfigure;

import java.util.List;

import io.membership.ConfigException;
import io.membership.agent.internal.RpcServerConfig;
import io.membership.agent.internal.handler.EventHandlerSettings;
import io.membership.agent.internal.handler.EventHandlerSpec;
import io.membership.agent.internal.mdns.MdnsDiscovery;
import io.membership.agent.internal.properties.EventHandlerProperties;
import io.membership.agent.internal.properties.MembershipAgentProperties;
import io.membership.agent.internal.properties.RpcProperties;
import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Maps the properties to the settings of the agent features.
 */
final class AgentPropertiesMapper {

	private AgentPropertiesMapper() {
	}

	static AgentSettings map(MembershipAgentProperties from) {
		EventHandlerProperties handler = from.eventHandler();
		EventHandlerSettings handling = PropertyValues.createOrRejectProperty("event-handler",
				"Correct the setting that is named above, or remove it.",
				() -> new EventHandlerSettings(handler.shell(), handler.timeout(), handler.environment()));
		List<EventHandlerSpec> specs = from.eventHandlers()
			.stream()
			.map((text) -> PropertyValues.createOrRejectProperty("event-handlers",
					"Write it as [FILTER=]SCRIPT, for example user:reindex=./reindex.sh.",
					() -> EventHandlerSpec.parse(text)))
			.toList();
		return new AgentSettings(from.rpc().enabled() ? mapRpcConfig(from.rpc()) : null, specs, handling);
	}

	private static RpcServerConfig mapRpcConfig(RpcProperties from) {
		if (from.authKey() != null && from.authKey().isBlank()) {
			throw new ConfigException("rpc.auth-key", "it is set, but empty.", "Set a key, or remove the property.");
		}
		return RpcServerConfig.of(
				PropertyValues.parseHostAndPort("rpc.address", from.address(), RpcServerConfig.DEFAULT_PORT),
				from.authKey());
	}

	static @Nullable MdnsDiscovery createMdnsDiscovery(MembershipAgentProperties from) {
		String name = from.seeds().mdns();
		String networkInterface = from.seeds().mdnsInterface();
		if (!StringUtils.hasText(name)) {
			return null;
		}
		return PropertyValues.createOrRejectProperty("seeds.mdns", "Use a name such as shop, the same on all members.",
				() -> new MdnsDiscovery(name, StringUtils.hasText(networkInterface) ? networkInterface : null));
	}

}
