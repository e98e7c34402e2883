package io.membership.compatibility;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Responds with its port, which identifies the instance. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class StockApplication {

	private final String port;

	StockApplication(@Value("${server.port}") String port) {
		this.port = port;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(StockApplication.class, arguments);
	}

	@GetMapping("/port")
	String port() {
		return this.port;
	}

}
