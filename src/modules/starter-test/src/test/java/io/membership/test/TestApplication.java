package io.membership.test;

import java.util.List;

import io.membership.gossip.SeedProvider;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** An application whose configuration file and beans name a production cluster. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class TestApplication {

	@Bean
	SeedProvider productionMembers() {
		return () -> List.of("192.0.2.13:7946");
	}

}
