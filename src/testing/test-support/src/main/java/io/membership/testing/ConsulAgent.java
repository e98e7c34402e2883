package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

import tools.jackson.databind.json.JsonMapper;

/** A real Consul server or client agent of a {@link ConsulCluster}. */
public final class ConsulAgent extends ServerProcess {

	private final List<ConsulAgent> seeds;

	private final int serverCount;

	private final boolean aclsEnabled;

	private final String httpHost;

	private final UnaryOperator<List<String>> commandWrapper;

	private int httpPort = Ports.reserve();

	private int gossipPort = Ports.reserve();

	private int rpcPort = Ports.reserve();

	private int dataFolderIndex;

	/**
	 * Creates the next server, or a client agent if the seeds are already all servers.
	 */
	ConsulAgent(Path folder, List<ConsulAgent> seeds, int serverCount, boolean aclsEnabled, String httpHost,
			UnaryOperator<List<String>> commandWrapper) {
		super(folder, (seeds.size() < serverCount) ? "consul-server-" + (seeds.size() + 1) : "consul-agent");
		this.seeds = List.copyOf(seeds);
		this.serverCount = serverCount;
		this.aclsEnabled = aclsEnabled;
		this.httpHost = httpHost;
		this.commandWrapper = commandWrapper;
	}

	@Override
	protected List<String> command() {
		Map<String, Object> config = new LinkedHashMap<>();
		config.put("node_name", name());
		config.put("node_id", new UUID(1, this.seeds.size() + 1L).toString());
		config.put("data_dir", file("data-" + this.dataFolderIndex).toString());
		config.put("bind_addr", "127.0.0.1");
		config.put("client_addr", this.httpHost);
		config.put("disable_update_check", true);
		config.put("ports", Map.of("http", this.httpPort, "serf_lan", this.gossipPort, "server", this.rpcPort,
				"serf_wan", -1, "dns", -1));
		config.put("performance", Map.of("raft_multiplier", 1, "rpc_hold_timeout", "1s"));
		// an overloaded machine must not make the agents declare each other failed
		config.put("gossip_lan", Map.of("probe_interval", "10m", "probe_timeout", "1m"));
		if (!this.seeds.isEmpty()) {
			config.put("retry_join", this.seeds.stream().map((seed) -> "127.0.0.1:" + seed.gossipPort).toList());
			config.put("retry_interval", "1s");
		}
		if (isServer()) {
			config.put("server", true);
			config.put("bootstrap_expect", this.serverCount);
		}
		if (this.aclsEnabled) {
			config.put("primary_datacenter", "dc1");
			config.put("acl", Map.of("enabled", true, "default_policy", "deny", "tokens",
					Map.of("master", ConsulCluster.MANAGEMENT_TOKEN, "agent", ConsulCluster.MANAGEMENT_TOKEN)));
		}
		try {
			Path file = Files.writeString(file("json"), JsonMapper.shared().writeValueAsString(config));
			return this.commandWrapper.apply(List.of("consul", "agent", "-config-file", file.toString()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isServer() {
		return this.seeds.size() < this.serverCount;
	}

	/** Returns whether this server is running and considers itself the leader. */
	public boolean isLeader() {
		return isRunning() && run("info").output().contains("leader = true");
	}

	@Override
	protected boolean isReady() {
		if (isServer() && this.serverCount > 1) {
			// there is no catalog until the other servers have started
			return run("members").isSuccess();
		}
		ProgramResult nodes = run("catalog", "nodes");
		return nodes.isSuccess() && nodes.output().contains(name());
	}

	/** A client of Consul 1.7 can check the ACL mode before it has a list of servers. */
	@Override
	protected boolean reportsKnownCrash(String log) {
		return log.contains("nil pointer dereference") && log.contains("(*Client).monitorACLMode");
	}

	@Override
	protected boolean tryResetPorts() {
		this.httpPort = Ports.reserve();
		this.gossipPort = Ports.reserve();
		this.rpcPort = Ports.reserve();
		return true;
	}

	/** Makes the next start begin without data, as in a new container. */
	public void useEmptyDataFolder() {
		this.dataFolderIndex++;
	}

	/**
	 * Runs a command of the {@code consul} program against this agent, as an operator.
	 * @param arguments the command and its options, such as {@code maint -enable}
	 * @return the result
	 */
	public ProgramResult run(String... arguments) {
		List<String> command = new ArrayList<>(List.of("env", "CONSUL_HTTP_ADDR=" + url(),
				"CONSUL_HTTP_TOKEN=" + ConsulCluster.MANAGEMENT_TOKEN, "consul"));
		command.addAll(List.of(arguments));
		return ProgramResult.of(this.commandWrapper.apply(command).toArray(String[]::new));
	}

	/** Returns the port of the HTTP API. */
	public int httpPort() {
		return this.httpPort;
	}

	/**
	 * Returns the URL of the HTTP API.
	 * @return the URL without a path
	 */
	public String url() {
		return "http://" + this.httpHost + ":" + this.httpPort;
	}

}
