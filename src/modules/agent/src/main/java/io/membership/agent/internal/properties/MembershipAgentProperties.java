package io.membership.agent.internal.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the Serf agent features.
 *
 * @param rpc Server for the serf command-line tool and Serf's client libraries.
 * @param eventHandlers Comma-separated list of programs to run on events, each as
 * [FILTER=]SCRIPT in Serf's notation, such as user:reindex=./reindex.sh. Use a YAML or
 * indexed list if a filter contains commas. Requires Serf's protocol.
 * @param eventHandler Limits and environment of the programs in event-handlers.
 * @param seeds Discovery of members by multicast DNS.
 */
@ConfigurationProperties("membership")
public record MembershipAgentProperties(@NestedConfigurationProperty @DefaultValue RpcProperties rpc,
		@DefaultValue List<String> eventHandlers,
		@NestedConfigurationProperty @DefaultValue EventHandlerProperties eventHandler, @DefaultValue Seeds seeds) {

	/**
	 * Discovery of members by multicast DNS.
	 *
	 * @param mdns Name under which the members of one subnet find each other by multicast
	 * DNS, as with the discover option of the serf agent. The network must forward
	 * multicast, which clouds and containers often do not. Requires Serf's protocol.
	 * @param mdnsInterface Network interface for multicast DNS. Lookups default to all
	 * interfaces. Set it on machines with several networks.
	 */
	public record Seeds(@Nullable String mdns, @Nullable String mdnsInterface) {

	}

}
