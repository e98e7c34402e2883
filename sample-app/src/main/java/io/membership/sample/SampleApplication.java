package io.membership.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Starts one member, with the console as its web page. Accepts any {@code membership.*}
 * property on the command line, so several members can run on one machine.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class SampleApplication implements WebMvcConfigurer {

	/**
	 * Starts the application.
	 * @param args the properties to set, as {@code --name=value}
	 */
	public static void main(String[] args) {
		SpringApplication.run(SampleApplication.class, args);
	}

	@Override
	public void addViewControllers(ViewControllerRegistry registry) {
		registry.addRedirectViewController("/", "/actuator/clusterconsole/");
	}

}
