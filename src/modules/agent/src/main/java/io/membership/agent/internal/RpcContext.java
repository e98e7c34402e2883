package io.membership.agent.internal;

/**
 * State shared by all connections of a server.
 *
 * @param target the cluster
 * @param log the log
 * @param application the application that contains the server
 * @param config the settings
 * @param authFailures counts of wrong keys by address
 * @param authThrottle the keys that wait because their address has presented too many
 * wrong ones
 * @param problemLogger logs client errors
 * @param stalledClients the clients that do not read
 */
record RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config,
		AuthFailureCounter authFailures, AuthThrottle authThrottle, ClientProblemLogger problemLogger,
		StalledClients stalledClients) {

	RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config) {
		this(target, log, application, config,
				new AuthFailureCounter(config.limits().maxAuthFailuresPerAddress(), System::nanoTime));
	}

	private RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config,
			AuthFailureCounter authFailures) {
		this(target, log, application, config, authFailures, new AuthThrottle(authFailures), new ClientProblemLogger(),
				new StalledClients());
	}

}
