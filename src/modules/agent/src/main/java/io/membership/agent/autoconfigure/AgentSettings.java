package io.membership.agent.autoconfigure;

import java.util.List;

import io.membership.agent.internal.RpcServerConfig;
import io.membership.agent.internal.handler.EventHandlerSettings;
import io.membership.agent.internal.handler.EventHandlerSpec;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the agent features.
 *
 * @param rpc settings of the RPC server; {@code null} for none
 * @param handlers programs to run on events
 * @param handlerSettings how to run them
 */
record AgentSettings(@Nullable RpcServerConfig rpc, List<EventHandlerSpec> handlers,
		EventHandlerSettings handlerSettings) {

	AgentSettings {
		handlers = List.copyOf(handlers);
	}

}
