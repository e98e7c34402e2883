package io.membership.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.cluster.Cluster;
import io.membership.jobs.OnOwner;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The application in every pod. It prints what it does and sees as {@link Observation}s.
 * All settings of the library come from the chart.
 */
@EnableAutoConfiguration
@EnableScheduling
@RestController
@Import({ PodApplication.Jobs.class, PodApplication.Caller.class })
class PodApplication {

	/** Every release is installed with this context path. */
	static final String CONTEXT_PATH = "/app";

	private final Cluster cluster;

	PodApplication(Cluster cluster) {
		this.cluster = cluster;
	}

	public static void main(String[] args) {
		SpringApplication application = new SpringApplication(PodApplication.class);
		application.setDefaultProperties(Map.of("spring.task.scheduling.pool.size", 4, "spring.cloud.refresh.enabled",
				false, "management.prometheus.metrics.export.enabled", false, "management.health.defaults.enabled",
				false));
		application.run(args);
	}

	@GetMapping("/name")
	String name() {
		return this.cluster.name();
	}

	@GetMapping("/members")
	String members() {
		return this.cluster.allMembers()
			.stream()
			.map((member) -> member.name() + "=" + member.status())
			.collect(Collectors.joining(" "));
	}

	@EventListener
	void joined(MemberJoinedEvent event) {
		Observation.print("joined", event.getMember().name());
	}

	@EventListener
	void failed(MemberFailedEvent event) {
		Observation.print("failed", event.getMember().name());
	}

	/** Work that one instance at a time should do. */
	@ConditionalOnProperty("pod.jobs")
	static class Jobs {

		@OnOwner("billing")
		@Scheduled(fixedRate = 500)
		void bill() {
			Observation.print("billing", "");
		}

		@OnOwner("cleanup")
		@Scheduled(fixedRate = 500)
		void clean() {
			Observation.print("cleanup", "");
		}

	}

	/** Calls {@code orders}, each time on a new connection and without a retry. */
	@ConditionalOnProperty("pod.caller")
	static class Caller {

		private static final int TIMEOUT = 20_000;

		private final ServiceCatalog catalog;

		Caller(ServiceCatalog catalog) {
			this.catalog = catalog;
		}

		@Scheduled(fixedDelay = 100)
		void throughTheService() {
			call("service", () -> new InetSocketAddress("orders", 80));
		}

		@Scheduled(fixedDelay = 100)
		void byName() {
			call("catalog", () -> {
				List<CatalogInstance> instances = this.catalog.passing("orders");
				ServiceDefinition service = instances.get(ThreadLocalRandom.current().nextInt(instances.size()))
					.service();
				return new InetSocketAddress(service.address(), service.port());
			});
		}

		private static void call(String path, Callable<InetSocketAddress> target) {
			try (Socket socket = new Socket()) {
				socket.connect(target.call(), TIMEOUT);
				socket.setSoTimeout(TIMEOUT);
				socket.getOutputStream()
					.write(("GET " + CONTEXT_PATH + "/name HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
				String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
				if (!response.startsWith("HTTP/1.1 200")) {
					throw new IOException("Response: " + response.lines().findFirst());
				}
				Observation.print(path, response.substring(response.lastIndexOf('\n') + 1));
			}
			catch (Exception ex) {
				Observation.print("lost", path + " " + ex);
			}
		}

	}

}
