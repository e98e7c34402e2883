package io.membership.compatibility;

import java.time.Duration;

import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Asks all members when a client asks it. One of them publishes an event meanwhile. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class TracedApplication {

	private final ClusterTemplate template;

	private final boolean publisher;

	/**
	 * Creates the application.
	 * @param template asks the members
	 * @param publisher whether this member publishes an event when it is asked
	 */
	public TracedApplication(ClusterTemplate template, @Value("${publisher:false}") boolean publisher) {
		this.template = template;
		this.publisher = publisher;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(TracedApplication.class, arguments);
	}

	@GetMapping("/ask")
	int ask() {
		return this.template.query("load").timeout(Duration.ofSeconds(10)).answers(String.class).size();
	}

	@OnQuery("load")
	String load() {
		if (this.publisher) {
			this.template.publish("asked", null);
		}
		return "0.5";
	}

	@OnUserEvent("asked")
	void asked() {
	}

}
