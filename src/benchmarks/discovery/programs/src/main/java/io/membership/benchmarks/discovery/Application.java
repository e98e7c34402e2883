package io.membership.benchmarks.discovery;

import java.net.http.HttpClient;
import java.time.Duration;

import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * The caller, the callee or the Eureka server, depending on its name and class path. It
 * has no code that is specific to a registry.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class Application {

	/** The response header with the address that the load balancer chose. */
	static final String TARGET = "Target";

	/** The response header with the time of that choice. */
	static final String ATTEMPTED_AT = "Attempted-At";

	private final RestClient callee;

	private volatile long readyAt;

	Application(LoadBalancerInterceptor loadBalancer) {
		// The same HTTP client for all: some starters bring one that retries.
		var requests = new JdkClientHttpRequestFactory(
				HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
		requests.setReadTimeout(Duration.ofSeconds(5));
		this.callee = RestClient.builder().requestFactory(requests).requestInterceptor(loadBalancer).build();
	}

	public static void main(String[] arguments) {
		SpringApplication.run(Application.class, arguments);
	}

	@EventListener
	void readinessChanged(AvailabilityChangeEvent<ReadinessState> event) {
		if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
			this.readyAt = event.getTimestamp();
		}
	}

	@GetMapping("/ready-at")
	String readyAt() {
		return Long.toString(this.readyAt);
	}

	@PostMapping("/call")
	String call(HttpServletResponse response) {
		RestClient recording = this.callee.mutate().requestInterceptor((request, body, execution) -> {
			response.setHeader(TARGET, request.getURI().getHost());
			response.setHeader(ATTEMPTED_AT, Long.toString(System.currentTimeMillis()));
			return execution.execute(request, body);
		}).build();
		try {
			recording.post().uri("http://callee/work").retrieve().toBodilessEntity();
			return "";
		}
		catch (RuntimeException ex) {
			response.setStatus(HttpServletResponse.SC_BAD_GATEWAY);
			return NestedExceptionUtils.getMostSpecificCause(ex).toString();
		}
	}

	@PostMapping("/work")
	void work() throws InterruptedException {
		Thread.sleep(20);
	}

}
