package io.membership.sample.leader;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An application whose instances elect a leader to write a report. */
@SpringBootApplication
@EnableScheduling
public class LeaderApplication {

	/**
	 * Starts the application.
	 * @param args the properties to set, as {@code --name=value}
	 */
	public static void main(String[] args) {
		SpringApplication.run(LeaderApplication.class, args);
	}

}
