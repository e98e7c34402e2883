package io.membership.compatibility;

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
		return List.copyOf(this.template.query("version", null, String.class).values());
	}

	@OnQuery("version")
	String version() {
		return SpringBootVersion.getVersion();
	}

}
