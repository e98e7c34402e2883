package io.membership.spring.internal.container;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.ImageReference;
import org.springframework.boot.docker.compose.core.RunningService;

/**
 * What Spring Boot knows of a service of Docker Compose that exposes port 7946 as 32768.
 */
record AgentService(ImageReference image, Map<String, String> labels,
		Map<String, String> env) implements RunningService, ConnectionPorts {

	@Override
	public String name() {
		return "agent";
	}

	@Override
	public String host() {
		return "docker.example.com";
	}

	@Override
	public ConnectionPorts ports() {
		return this;
	}

	@Override
	public int get(int containerPort) {
		if (containerPort != 7946) {
			throw new IllegalStateException("Port " + containerPort + " is not mapped");
		}
		return 32768;
	}

	@Override
	public List<Integer> getAll() {
		return List.of(32768);
	}

	@Override
	public List<Integer> getAll(@Nullable String protocol) {
		return getAll();
	}

}
