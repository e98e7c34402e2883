package io.membership.compatibility;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.catalog.ServiceCatalog;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.WebApplicationContextUtils;

/** Tells which beans of Spring Cloud it was injected, and what it discovers. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class DiscoveryApplication {

	private final DiscoveryClient client;

	private final ServiceCatalog catalog;

	private final Map<String, String> injected = new TreeMap<>();

	/**
	 * Creates the application.
	 * @param client finds services in all registries
	 * @param catalog the services of the cluster
	 * @param registration this application as a service, if it registers
	 * @param registry where it registers
	 * @param auto registers it
	 */
	public DiscoveryApplication(DiscoveryClient client, ServiceCatalog catalog, Optional<Registration> registration,
			Optional<ServiceRegistry<?>> registry, ObjectProvider<AutoServiceRegistration> auto) {
		this.client = client;
		this.catalog = catalog;
		this.injected.put("DiscoveryClient", client.getClass().getSimpleName());
		registration.ifPresent((bean) -> this.injected.put("Registration", bean.getClass().getSimpleName()));
		registry.ifPresent((bean) -> this.injected.put("ServiceRegistry", bean.getClass().getSimpleName()));
		auto.ifAvailable((bean) -> this.injected.put("AutoServiceRegistration", bean.getClass().getSimpleName()));
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(DiscoveryApplication.class, arguments);
	}

	@GetMapping("/injected")
	Map<String, String> injected() {
		return this.injected;
	}

	@GetMapping("/services")
	Object services() {
		return this.client.getServices();
	}

	@GetMapping("/catalog")
	Object catalog() {
		return this.catalog.services();
	}

	/** Returns the ports that the load balancer chooses for ten calls. */
	@GetMapping("/calls")
	Set<String> calls(HttpServletRequest request) {
		LoadBalancerClient balancer = WebApplicationContextUtils
			.getRequiredWebApplicationContext(request.getServletContext())
			.getBean(LoadBalancerClient.class);
		return IntStream.range(0, 10)
			.mapToObj((call) -> balancer.choose("stock"))
			.filter(Objects::nonNull)
			.map((instance) -> Integer.toString(instance.getPort()))
			.collect(Collectors.toSet());
	}

}
