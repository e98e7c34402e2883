package io.membership.spring.internal.container;

import java.util.Map;

import io.membership.testing.SerfAgent;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Stands in for a container with an agent, because tests cannot count on a container
 * engine: the agent is a process of this machine, and its port the mapped one.
 */
final class AgentContainer extends GenericContainer<AgentContainer> {

	private final SerfAgent agent;

	AgentContainer(SerfAgent agent, Map<String, String> environment) {
		super(DockerImageName.parse("example/agent"));
		this.agent = agent;
		withEnv(environment);
	}

	@Override
	public void start() {
		this.agent.start();
	}

	@Override
	public void stop() {
		this.agent.close();
	}

	@Override
	public String getHost() {
		return "127.0.0.1";
	}

	@Override
	public Integer getMappedPort(int port) {
		if (port != 7946) {
			throw new IllegalArgumentException("Port " + port + " is not exposed");
		}
		return this.agent.port();
	}

}
