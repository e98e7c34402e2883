package io.membership.benchmarks.discovery;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs a registry and applications, each on a separate host. */
final class Deployment {

	static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final int FIRST_HOST = 2;

	private static final int OTHER_EUREKA_LEASES = 60;

	private final Registry registry;

	private final Path modules;

	private final Path directory;

	private final List<Host> hosts = new ArrayList<>();

	private final List<Instance> instances = new ArrayList<>();

	private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();

	Deployment(Registry registry, Path modules, Path directory) throws IOException {
		this.registry = registry;
		this.modules = modules;
		this.directory = Files.createDirectories(directory);
		StringBuilder names = new StringBuilder("127.0.0.1 localhost\n" + Host.address(FIRST_HOST) + " registry\n");
		for (int number = FIRST_HOST; number < 255; number++) {
			names.append(Host.address(number)).append(" host").append(number).append('\n');
		}
		Files.writeString(directory.resolve("hosts"), names);
	}

	void startRegistry() throws IOException, InterruptedException {
		if (this.registry.module.equals("consul")) {
			startConsul(addHost(), "-server -bootstrap-expect=1");
		}
		if (this.registry.module.equals("eureka")) {
			Host host = addHost();
			Process server = host.start("eureka", java("eureka-server", "eureka"));
			await(server, host.uri(8080, "/eureka/apps"), (body) -> true);
			holdOtherLeases(host);
		}
	}

	Instance start(String name) throws IOException, InterruptedException {
		Host host = addHost();
		List<String> command = java(this.registry.module, name);
		if (this.registry.module.equals("consul")) {
			startConsul(host, "-retry-join=" + Host.address(FIRST_HOST));
		}
		// As with a headless service in Kubernetes, the seeds are the running instances.
		String seeds = this.instances.stream()
			.filter((instance) -> instance.process().isAlive())
			.map((instance) -> instance.host().address())
			.collect(Collectors.joining(","));
		if (this.registry == Registry.OURS) {
			// The other registries do not encrypt here either.
			command.addAll(List.of("--membership.encryption.required=false", "--membership.join=" + seeds));
		}
		Instance instance = new Instance(host, host.start(name, command));
		this.instances.add(instance);
		return instance;
	}

	void remove() throws IOException, InterruptedException {
		this.renewals.shutdownNow();
		for (Host host : this.hosts) {
			host.remove();
		}
	}

	private Host addHost() throws IOException, InterruptedException {
		Host host = new Host(FIRST_HOST + this.hosts.size(), this.directory);
		this.hosts.add(host);
		return host;
	}

	private List<String> java(String module, String name) throws IOException {
		Path target = this.modules.resolve(module).resolve("target");
		return new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Djdk.net.hosts.file=hosts", "-cp",
				target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path")),
				Deployment.class.getPackageName() + ".Application", "--spring.application.name=" + name,
				"--spring.profiles.active=" + module + (this.registry.fast ? ",fast" : "")));
	}

	private void startConsul(Host host, String role) throws IOException, InterruptedException {
		String command = "consul agent -disable-host-node-id -hcl=disable_update_check=true -client=0.0.0.0 -bind="
				+ host.address() + " -data-dir=" + host.name() + " " + role;
		await(host.start("consul", List.of(command.split(" "))), host.uri(8500, "/v1/status/leader"),
				(leader) -> leader.contains(":"));
	}

	/**
	 * Registers and renews instances of another service. Without them, two crashes would
	 * be more than 15 % of the registry, and Eureka's self-preservation would never evict
	 * them.
	 */
	private void holdOtherLeases(Host server) throws IOException, InterruptedException {
		for (int i = 0; i < OTHER_EUREKA_LEASES; i++) {
			String instance = """
					{"instance": {"instanceId": "%d", "app": "OTHER", "hostName": "other", "ipAddr": "192.0.2.1", "status": "UP",
					"dataCenterInfo": {"@class": "com.netflix.appinfo.MyDataCenterInfo", "name": "MyOwn"}}}"""
				.formatted(i);
			HttpRequest register = HttpRequest.newBuilder(server.uri(8080, "/eureka/apps/OTHER"))
				.header("Content-Type", "application/json")
				.POST(BodyPublishers.ofString(instance))
				.build();
			HttpResponse<String> response = HTTP.send(register, BodyHandlers.ofString());
			if (response.statusCode() != 204) {
				throw new IOException("Eureka refused a registration: " + response + " " + response.body());
			}
			HttpRequest renew = HttpRequest.newBuilder(server.uri(8080, "/eureka/apps/OTHER/" + i))
				.PUT(BodyPublishers.noBody())
				.build();
			this.renewals.scheduleAtFixedRate(() -> HTTP.sendAsync(renew, BodyHandlers.discarding()),
					i * 30_000L / OTHER_EUREKA_LEASES, 30_000, TimeUnit.MILLISECONDS);
		}
	}

	/** Polls until the process responds with status 200 and an accepted body. */
	private static String await(Process process, URI uri, Predicate<String> accepted)
			throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build();
		long deadline = System.currentTimeMillis() + Duration.ofMinutes(5).toMillis();
		Object last = "no response";
		while (process.isAlive() && System.currentTimeMillis() < deadline) {
			try {
				HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
				if (response.statusCode() == 200 && accepted.test(response.body())) {
					return response.body();
				}
				last = response;
			}
			catch (IOException ex) {
				last = ex;
			}
			Thread.sleep(100);
		}
		throw new IOException(uri + " did not become ready (" + last + "); see the log of that host");
	}

	record Instance(Host host, Process process) {

		/**
		 * Waits for the readiness probe, and returns when the application became ready.
		 */
		long awaitReady() throws IOException, InterruptedException {
			await(this.process, this.host.uri(8080, "/actuator/health/readiness"), (body) -> true);
			return Long.parseLong(await(this.process, this.host.uri(8080, "/ready-at"), (time) -> !time.equals("0")));
		}

		/** Sends SIGTERM, and SIGKILL after the default grace period of Kubernetes. */
		void stop() throws InterruptedException {
			this.process.destroy();
			if (!this.process.waitFor(30, TimeUnit.SECONDS)) {
				System.err.println("# " + this.host.name() + " did not stop within its grace period");
				this.process.destroyForcibly().waitFor();
			}
		}

	}

}
