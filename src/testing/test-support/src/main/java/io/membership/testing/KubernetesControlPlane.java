package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A real {@code etcd} and {@code kube-apiserver} on dedicated ports, to which a test can
 * add the controller manager and the scheduler. There is no kubelet, so pods are created
 * but do not run. The programs must be on the PATH.
 */
public final class KubernetesControlPlane implements AutoCloseable {

	/** Name of the only context in the {@link #kubeconfig() kubeconfig}. */
	public static final String CONTEXT = "test";

	private final Path directory;

	private final @Nullable VirtualHost host;

	private final String url;

	private final String token = UUID.randomUUID().toString();

	private final List<TestProcess> processes = new ArrayList<>();

	/**
	 * Starts etcd and the API server on the loopback address.
	 * @param directory an empty directory for data and logs
	 */
	public KubernetesControlPlane(Path directory) {
		this(directory, null, "127.0.0.1");
	}

	/**
	 * Starts etcd and the API server, and waits until they are ready.
	 * @param directory an empty directory for data and logs
	 * @param host the host of all servers and clients; {@code null} for this machine
	 * @param address the IPv4 address on which the API server listens
	 * @param options additional options of the API server
	 */
	public KubernetesControlPlane(Path directory, @Nullable VirtualHost host, String address, String... options) {
		this.directory = TestCertificates.MEMBER.writeTo(directory.toAbsolutePath());
		this.host = host;
		int port = Ports.reserve();
		this.url = "https://" + address + ":" + port;
		writeCredentials();
		try {
			startApiServer(startEtcd(), address, port, options);
		}
		catch (RuntimeException | AssertionError ex) {
			close();
			throw ex;
		}
	}

	private void writeCredentials() {
		try {
			Files.writeString(file("tokens"), this.token + ",admin,1,system:masters\n");
			Files.writeString(kubeconfig(), """
					apiVersion: v1
					kind: Config
					current-context: %1$s
					contexts: [{name: %1$s, context: {cluster: %1$s, user: admin}}]
					users: [{name: admin, user: {token: "%2$s"}}]
					clusters:
					  - name: %1$s
					    cluster: {server: "%3$s", certificate-authority: "%4$s", tls-server-name: member.test}
					""".formatted(CONTEXT, this.token, this.url, file("ca.pem")));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String startEtcd() {
		String clients = "http://127.0.0.1:" + Ports.reserve();
		startProcess(List.of("etcd", "--data-dir=" + file("etcd"), "--unsafe-no-fsync",
				"--listen-client-urls=" + clients, "--advertise-client-urls=" + clients,
				"--listen-peer-urls=http://127.0.0.1:" + Ports.reserve()));
		TestProcess etcd = this.processes.get(0);
		Eventually.await("the start of etcd").until(() -> etcd.log().contains("ready to serve client requests"));
		return clients;
	}

	private void startApiServer(String etcd, String address, int port, String... options) {
		Path key = file("key.pem");
		startProcess(List.of("kube-apiserver", "--etcd-servers=" + etcd, "--bind-address=" + address,
				"--advertise-address=" + address, "--secure-port=" + port, "--endpoint-reconciler-type=none",
				"--tls-cert-file=" + file("cert.pem"), "--tls-private-key-file=" + key,
				"--token-auth-file=" + file("tokens"), "--service-account-key-file=" + file("cert.pem"),
				"--service-account-signing-key-file=" + key, "--service-account-issuer=https://member.test",
				"--service-cluster-ip-range=10.96.0.0/24", "--enable-priority-and-fairness=false"), options);
		for (String path : List.of("/readyz", "/api/v1/namespaces/default")) {
			Eventually.await("a response of the API server for " + path)
				.pollInterval(Duration.ofMillis(500))
				.until(() -> tryKubectl("get", "--raw", path).isSuccess());
		}
	}

	/**
	 * Starts the controller manager, which creates service accounts, pods and endpoints.
	 * @param options additional options, such as {@code --controllers}
	 */
	public void startControllerManager(String... options) {
		startComponent("kube-controller-manager", options);
	}

	/**
	 * Starts the scheduler.
	 * @param options additional options
	 */
	public void startScheduler(String... options) {
		startComponent("kube-scheduler", options);
	}

	private void startComponent(String program, String... options) {
		startProcess(List.of(program, "--kubeconfig=" + kubeconfig(), "--leader-elect=false", "--secure-port=0"),
				options);
	}

	/**
	 * Returns the URL of the API server, which presents {@link TestCertificates#MEMBER}.
	 */
	public String url() {
		return this.url;
	}

	/** Returns the bearer token of the administrator. */
	public String token() {
		return this.token;
	}

	/**
	 * Returns the kubeconfig of the administrator.
	 * @return the file
	 */
	public Path kubeconfig() {
		return file("kubeconfig");
	}

	/**
	 * Runs {@code kubectl}, which must succeed.
	 * @return its output, including warnings
	 */
	public String kubectl(String... arguments) {
		return requireSuccess(tryKubectl(arguments));
	}

	/**
	 * Runs {@code kubectl}, which may fail.
	 * @return the result
	 */
	public ProgramResult tryKubectl(String... arguments) {
		return runProgram("kubectl", arguments);
	}

	/**
	 * Runs {@code helm}, which must succeed.
	 * @return its output, including warnings
	 */
	public String helm(String... arguments) {
		return requireSuccess(tryHelm(arguments));
	}

	/**
	 * Runs {@code helm}, which may fail.
	 * @return the result
	 */
	public ProgramResult tryHelm(String... arguments) {
		return runProgram("helm", arguments);
	}

	/** Kills the servers. */
	@Override
	public void close() {
		this.processes.forEach(TestProcess::allowExit);
		this.processes.forEach(TestProcess::close);
	}

	private void startProcess(List<String> program, String... options) {
		String name = program.get(0);
		this.processes.add(TestProcess.start(name, file(name + ".log"), buildCommand(program, options)));
	}

	private ProgramResult runProgram(String program, String... arguments) {
		return ProgramResult.of(buildCommand(List.of(program), arguments).toArray(String[]::new));
	}

	/** The empty environment keeps the user's clusters, caches and proxies out. */
	private List<String> buildCommand(List<String> program, String... arguments) {
		List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH"),
				"HOME=" + this.directory, "KUBECONFIG=" + kubeconfig()));
		command.addAll(program);
		command.addAll(List.of(arguments));
		return (this.host != null) ? this.host.command(command) : command;
	}

	private Path file(String name) {
		return this.directory.resolve(name);
	}

	private static String requireSuccess(ProgramResult result) {
		if (!result.isSuccess()) {
			throw new AssertionError("Exit code " + result.exitCode() + ": " + result.output());
		}
		return result.output();
	}

}
