package io.membership.compatibility;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** The Eureka server, given its class path. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class EurekaServerApplication {

	/**
	 * Starts the server.
	 * @param arguments its properties
	 * @throws ClassNotFoundException if the server is not on the class path
	 */
	public static void main(String[] arguments) throws ClassNotFoundException {
		// what @EnableEurekaServer imports
		Class<?> marker = Class
			.forName("org.springframework.cloud.netflix.eureka.server.EurekaServerMarkerConfiguration");
		SpringApplication.run(new Class<?>[] { EurekaServerApplication.class, marker }, arguments);
	}

}
