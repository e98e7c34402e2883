package io.membership.agent.internal;

/**
 * State shared by all connections of a server.
 *
 * @param target the cluster
 * @param log the log
 * @param application the application that contains the server
 * @param config the settings
 * @param wrongKeys counts of wrong keys by address
 * @param throttle the keys that wait because their address has presented too many wrong
 * ones
 * @param problems logs client errors
 */
record RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config,
		WrongKeys wrongKeys, AuthThrottle throttle, ClientProblems problems) {

	RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config) {
		this(target, log, application, config, new WrongKeys(config.limits().failuresPerAddress(), System::nanoTime));
	}

	private RpcContext(RpcTarget target, AgentLog log, RpcApplication application, RpcServerConfig config,
			WrongKeys wrongKeys) {
		this(target, log, application, config, wrongKeys, new AuthThrottle(wrongKeys), new ClientProblems());
	}

}
