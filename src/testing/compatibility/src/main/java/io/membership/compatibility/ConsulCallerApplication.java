package io.membership.compatibility;

import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Keeps calling the instances of the service {@code callee}, and logs the results. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
public class ConsulCallerApplication {

	private static final Log logger = LogFactory.getLog(ConsulCallerApplication.class);

	private final RestClient http = RestClient.create();

	private final DiscoveryClient client;

	/**
	 * Creates the application.
	 * @param client finds services
	 */
	public ConsulCallerApplication(DiscoveryClient client) {
		this.client = client;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(ConsulCallerApplication.class, arguments);
	}

	@Scheduled(fixedDelay = 250)
	void call() {
		List<ServiceInstance> instances = this.client.getInstances("callee");
		logger.info("Found " + instances.size() + " instances");
		for (ServiceInstance instance : instances) {
			try {
				String body = this.http.get().uri(instance.getUri() + "/services").retrieve().body(String.class);
				logger.info(instance.getClass().getSimpleName() + " " + instance.getUri() + " with "
						+ instance.getMetadata() + " responded with " + body);
			}
			catch (RestClientException ex) {
				logger.info("The call has failed: " + ex.getMessage());
			}
		}
	}

}
