package io.membership.testing;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One or more real Consul servers and a client agent. Annotate the test with
 * {@code @RequiresProgram("consul")}, and share one cluster among the tests of a class.
 */
public final class ConsulCluster implements AutoCloseable {

	static final String MANAGEMENT_TOKEN = "00000000-0000-0000-0000-00000000c0de";

	private final List<ConsulAgent> servers = new ArrayList<>();

	private final ConsulAgent agent;

	private ConsulCluster(Path folder, int serverCount, boolean acls, String address,
			UnaryOperator<List<String>> onHost) {
		while (this.servers.size() < serverCount) {
			this.servers.add(new ConsulAgent(folder, this.servers, serverCount, acls, address, onHost));
		}
		this.agent = new ConsulAgent(folder, this.servers, serverCount, acls, address, onHost);
		try {
			this.servers.forEach(ConsulAgent::start);
			this.agent.start();
		}
		catch (RuntimeException | AssertionError ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Starts a cluster on loopback.
	 * @param folder an empty folder for its files
	 * @return the running cluster
	 */
	public static ConsulCluster start(Path folder) {
		return start(folder, 1);
	}

	/**
	 * Starts a cluster on loopback, and waits until its servers have elected a leader.
	 * @param folder an empty folder for its files
	 * @param serverCount the number of servers
	 * @return the running cluster
	 */
	public static ConsulCluster start(Path folder, int serverCount) {
		return new ConsulCluster(folder, serverCount, false, "127.0.0.1", UnaryOperator.identity());
	}

	/**
	 * Starts a cluster on loopback that denies everything that a token does not allow.
	 * @param folder an empty folder for its files
	 * @return the running cluster
	 */
	public static ConsulCluster startWithAcls(Path folder) {
		return new ConsulCluster(folder, 1, true, "127.0.0.1", UnaryOperator.identity());
	}

	/**
	 * Starts a cluster on a virtual host, where the test can reach it only with
	 * {@link ConsulAgent#run}.
	 * @param folder an empty folder for its files
	 * @param host the host
	 * @param address the address of the host on which the HTTP API listens
	 * @return the running cluster
	 */
	public static ConsulCluster startOn(Path folder, VirtualHost host, String address) {
		return new ConsulCluster(folder, 1, false, address, host::command);
	}

	/** Returns the first server. */
	public ConsulAgent server() {
		return this.servers.get(0);
	}

	/** Returns all servers, including those that have been killed. */
	public List<ConsulAgent> servers() {
		return List.copyOf(this.servers);
	}

	/** Returns the client agent, which applications use. */
	public ConsulAgent agent() {
		return this.agent;
	}

	/**
	 * Reads from the API of the client agent with all permissions.
	 * @param path the path after {@code /v1/}
	 * @return the response
	 */
	public JsonNode get(String path) {
		return send("GET", path, null);
	}

	/**
	 * Writes to the API of the client agent with all permissions.
	 * @param path the path after {@code /v1/}
	 * @param body the object to send as JSON
	 * @return the response
	 */
	public JsonNode put(String path, Object body) {
		return send("PUT", path, body);
	}

	/**
	 * Creates an ACL token.
	 * @param rules the rules of its policy
	 * @return the secret
	 */
	public String createToken(String rules) {
		String policy = UUID.randomUUID().toString();
		put("acl/policy", Map.of("Name", policy, "Rules", rules));
		return put("acl/token", Map.of("Policies", List.of(Map.of("Name", policy)))).path("SecretID").asString();
	}

	private JsonNode send(String method, String path, @Nullable Object body) {
		HttpResponse<String> response = new JsonApi(this.agent.url()).send(method,
				"v1/" + path + (path.contains("?") ? "&" : "?") + "token=" + MANAGEMENT_TOKEN, body);
		assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	@Override
	public void close() {
		this.agent.close();
		this.servers.forEach(ConsulAgent::close);
	}

}
