package io.membership.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.membership.testing.JavaCommand;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.ProgramResult;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import tools.jackson.databind.JsonNode;

/**
 * The life of a pod with one container, which is always a {@link PodApplication}. Where a
 * kubelet would restart or kill the container, {@link #run} throws an exception.
 */
final class Pod {

	private final JsonNode object;

	private final JsonNode container;

	private final ApiServer api;

	private final PodNetwork network;

	private final Path folder;

	private final String address;

	private final VirtualHost host;

	private final TestProcess process;

	private volatile boolean deleted;

	private volatile boolean lost;

	private volatile boolean ready;

	Pod(JsonNode object, ApiServer api, PodNetwork network, Path folder) {
		this.object = object;
		this.container = object.at("/spec/containers/0");
		this.api = api;
		this.network = network;
		this.folder = folder;
		this.address = network.nextAddress();
		this.host = network.add(name(), object.at("/metadata/namespace").asString(), this.address);
		new PodEnvironment(object, this.address, api).variables().forEach(this.host::setEnvironmentVariable);
		// starting JVMs must not starve the control plane
		List<String> command = new ArrayList<>(List.of("nice", "-n", "5"));
		command.addAll(JavaCommand.ofApplication());
		command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
		command.add(PodApplication.class.getName());
		this.process = this.host.start(logFile(), command);
	}

	String name() {
		return this.object.at("/metadata/name").asString();
	}

	/**
	 * The name of its member. Each release here is named after its application.
	 */
	String member() {
		return this.object.at("/metadata/labels").path("app.kubernetes.io/name").asString() + "-" + name() + "-7946";
	}

	String node() {
		return this.object.at("/spec/nodeName").asString();
	}

	String address() {
		return this.address;
	}

	String image() {
		return this.container.path("image").asString();
	}

	boolean isDeleted() {
		return this.deleted;
	}

	boolean isRunning() {
		return this.process.isAlive();
	}

	boolean isReady() {
		return this.ready && isRunning() && !this.deleted;
	}

	String log() {
		try {
			return Files.readString(logFile());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Path logFile() {
		return this.folder.resolve(name() + "@" + this.object.at("/metadata/uid").asString().substring(0, 4) + ".log");
	}

	void delete() {
		this.deleted = true;
	}

	/** Makes the pod fall silent and frees its address, without a report to anyone. */
	void lose() {
		this.lost = true;
		this.network.remove(this.host);
	}

	void run() throws InterruptedException {
		writeStatus("Running");
		runProbes();
		if (!this.lost) {
			terminate();
			this.network.remove(this.host);
			this.ready = false;
			writeStatus("Succeeded");
			this.api.delete(path(), "{\"gracePeriodSeconds\": 0}");
		}
	}

	private void runProbes() throws InterruptedException {
		Probe startup = new Probe("startupProbe");
		Probe liveness = new Probe("livenessProbe");
		Probe readiness = new Probe("readinessProbe");
		while (!this.deleted && !this.lost) {
			TimeUnit.MILLISECONDS.sleep(200);
			if (!startup.passed) {
				startup.runIfDue();
			}
			else {
				liveness.runIfDue();
				readiness.runIfDue();
			}
			if (!this.lost && (startup.hasFailed() || liveness.hasFailed() || !isRunning())) {
				throw new IllegalStateException("The container needs a restart. " + this.process.describeLog());
			}
			if (!this.lost && this.ready != (readiness.passed && !readiness.hasFailed())) {
				this.ready = !this.ready;
				writeStatus("Running");
			}
		}
	}

	private void terminate() throws InterruptedException {
		Instant deadline = Instant.now().plusSeconds(this.object.at("/spec/terminationGracePeriodSeconds").asInt());
		TimeUnit.SECONDS.sleep(this.container.at("/lifecycle/preStop/sleep/seconds").asInt(0));
		this.process.terminate();
		while (isRunning()) {
			if (Instant.now().isAfter(deadline)) {
				throw new IllegalStateException("The grace period is over. " + this.process.describeLog());
			}
			TimeUnit.MILLISECONDS.sleep(100);
		}
	}

	private void writeStatus(String phase) {
		this.api.patch(path() + "/status", """
				{"status": {"phase": "%s", "podIP": "%2$s", "podIPs": [{"ip": "%2$s"}],
				  "conditions": [{"type": "Ready", "status": "%3$s", "lastTransitionTime": "%4$s"}]}}
				""".formatted(phase, this.address, this.ready ? "True" : "False", Instant.now()));
	}

	private String path() {
		return "/api/v1/namespaces/" + this.object.at("/metadata/namespace").asString() + "/pods/" + name();
	}

	@Override
	public String toString() {
		return name();
	}

	/**
	 * An HTTP probe of the container. Its timeout, and the time until it must first pass,
	 * grow with the load of the machine.
	 */
	private final class Probe {

		private final JsonNode settings;

		private Instant due = Instant.MIN;

		private int failures;

		private boolean passed;

		Probe(String kind) {
			this.settings = Pod.this.container.required(kind);
		}

		void runIfDue() {
			if (Instant.now().isBefore(this.due)) {
				return;
			}
			this.due = Instant.now().plusSeconds(this.settings.path("periodSeconds").asInt());
			Duration timeout = LoadScaledTimeout.of(Duration.ofSeconds(this.settings.path("timeoutSeconds").asInt()));
			String url = "http://" + address() + ":" + port() + this.settings.at("/httpGet/path").asString();
			List<String> curl = List.of("curl", "-sf", "--noproxy", "*", "-m", Long.toString(timeout.toSeconds()), url);
			boolean success = ProgramResult.of(new ProcessBuilder(Pod.this.network.gateway().command(curl)))
				.isSuccess();
			this.failures = success ? 0 : this.failures + 1;
			this.passed |= success;
		}

		boolean hasFailed() {
			long patience = this.passed ? 1 : LoadScaledTimeout.of(Duration.ofSeconds(1)).toSeconds();
			return this.failures >= this.settings.path("failureThreshold").asInt() * patience;
		}

		private String port() {
			String port = this.settings.at("/httpGet/port").asString();
			return Pod.this.container.path("ports")
				.valueStream()
				.filter((each) -> each.path("name").asString().equals(port))
				.map((each) -> each.path("containerPort").asString())
				.findFirst()
				.orElse(port);
		}

	}

}
