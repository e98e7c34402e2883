package io.membership.compatibility;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Forwards requests to the service {@code stock} through OpenFeign. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableFeignClients(clients = FeignApplication.Stock.class)
@RestController
public class FeignApplication {

	private final Stock stock;

	FeignApplication(Stock stock) {
		this.stock = stock;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(FeignApplication.class, arguments);
	}

	@GetMapping("/stock/port")
	String port(@RequestHeader(name = "X-SC-LB-Hint", defaultValue = "") String hint) {
		return this.stock.port(hint);
	}

	@FeignClient("stock")
	interface Stock {

		@GetMapping("/port")
		String port(@RequestHeader("X-SC-LB-Hint") String hint);

	}

}
