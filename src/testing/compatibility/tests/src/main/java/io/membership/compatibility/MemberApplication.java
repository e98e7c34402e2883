package io.membership.compatibility;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Asks all members which version of Spring Boot they run on. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class MemberApplication {

	private final ClusterTemplate template;

	/**
	 * Creates the application.
	 * @param template asks the members
	 */
	public MemberApplication(ClusterTemplate template) {
		this.template = template;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(MemberApplication.class, arguments);
	}

	@GetMapping("/versions")
	List<String> versions() {
		return this.template.query("version", null, Duration.ofSeconds(2))
			.stream()
			.map((answer) -> new String(answer.payload(), StandardCharsets.UTF_8))
			.toList();
	}

	@OnQuery("version")
	String version() {
		return SpringBootVersion.getVersion();
	}

}
