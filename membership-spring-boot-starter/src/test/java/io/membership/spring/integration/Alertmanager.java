package io.membership.spring.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;

import io.membership.testing.JsonApi;
import io.membership.testing.Ports;
import io.membership.testing.ServerProcess;
import io.membership.testing.TestCertificates;
import tools.jackson.databind.JsonNode;

/** A Prometheus Alertmanager whose cluster traffic uses mutual TLS. */
final class Alertmanager extends ServerProcess {

	private static final String CONFIG = """
			route:
			  receiver: nowhere
			receivers:
			- name: nowhere
			""";

	private static final String TLS = """
			tls_server_config:
			  cert_file: %1$s/cert.pem
			  key_file: %1$s/key.pem
			  client_ca_file: %1$s/ca.pem
			  client_auth_type: RequireAndVerifyClientCert
			tls_client_config:
			  cert_file: %1$s/cert.pem
			  key_file: %1$s/key.pem
			  ca_file: %1$s/ca.pem
			""";

	private final String peer;

	private int port = Ports.reserve();

	private int webPort = Ports.reserve();

	/**
	 * Creates an Alertmanager that is not started yet.
	 * @param folder the folder of its files
	 * @param peer address of the member that it joins
	 */
	Alertmanager(Path folder, String peer) {
		super(folder, "alertmanager");
		this.peer = peer;
	}

	@Override
	protected List<String> command() {
		try {
			Files.writeString(file("yml"), CONFIG);
			Files.writeString(file("tls.yml"), TLS.formatted(TestCertificates.RENEWED.writeTo(file("pem"))));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return List.of("prometheus-alertmanager", "--config.file=" + file("yml"), "--storage.path=" + file("data"),
				"--web.listen-address=127.0.0.1:" + this.webPort, "--cluster.listen-address=" + address(),
				"--cluster.tls-config=" + file("tls.yml"), "--cluster.peer=" + this.peer,
				"--cluster.reconnect-interval=1s", "--log.level=debug");
	}

	String address() {
		return "127.0.0.1:" + this.port;
	}

	/** Returns the addresses of the members that it sees, itself included. */
	List<String> peers() {
		JsonNode peers = new JsonApi("http://127.0.0.1:" + this.webPort).get("api/v2/status").at("/cluster/peers");
		return StreamSupport.stream(peers.spliterator(), false)
			.map((member) -> member.get("address").asString())
			.toList();
	}

	@Override
	protected boolean isReady() {
		try {
			return !peers().isEmpty();
		}
		catch (UncheckedIOException ex) {
			return false;
		}
	}

	@Override
	protected boolean tryResetPorts() {
		this.port = Ports.reserve();
		this.webPort = Ports.reserve();
		return true;
	}

}
