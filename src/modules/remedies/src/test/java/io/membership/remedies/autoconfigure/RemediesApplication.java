package io.membership.remedies.autoconfigure;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An application that consists of auto-configuration only. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class RemediesApplication {

	public static void main(String[] arguments) {
		SpringApplication.run(RemediesApplication.class, arguments);
	}

}
