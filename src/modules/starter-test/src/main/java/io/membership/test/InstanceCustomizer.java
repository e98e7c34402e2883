package io.membership.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.internal.spi.TransportFactory;
import io.membership.spring.internal.spi.PropertyValues;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Applies all that distinguishes an instance from the application under test: its name,
 * seeds, ports and files. It also connects the instance to the test's network and to the
 * application's {@link SharedResources}.
 *
 * @param port the member's port, or 0 for a free one
 * @param files the directory for the files of this instance
 */
record InstanceCustomizer(String name, int port, List<String> seeds, Path files, TransportFactory network,
		ApplicationContext application) implements ContextCustomizer {

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
		Map<String, Object> properties = new HashMap<>();
		properties.put("membership.node-name", this.name);
		properties.put("membership.bind-port", this.port);
		properties.put("membership.advertise-port", 0);
		properties.put("membership.join", String.join(",", this.seeds));
		// Unlike the test's application, an instance has a cluster to join at startup.
		properties.put("membership.wait-for-join", "");
		properties.put("spring.jmx.unique-names", true);
		properties.put("spring.application.admin.enabled", false);
		properties.put("spring.docker.compose.lifecycle-management", "none");
		properties.put("spring.cassandra.schema-action", "none");
		useFreePorts(context.getEnvironment(), properties);
		useSeparateFiles(context.getEnvironment(), properties);
		SharedResources.share(this.application, context);
		InstanceEventMulticaster.register(context);
		context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(this.name, properties));
		// Spring does not close a registered singleton, so the others can keep using it.
		context.getBeanFactory().registerSingleton("membershipTestTransports", this.network);
	}

	private static void useFreePorts(Environment environment, Map<String, Object> properties) {
		int server = environment.getProperty("server.port", Integer.class, 8080);
		int management = environment.getProperty("management.server.port", Integer.class, -1);
		if (server > 0) {
			properties.put("server.port", 0);
		}
		if (management > 0) {
			properties.put("management.server.port", (management == server) ? "" : 0);
		}
		if (PropertyValues.isEnabled(environment, "membership.rpc.enabled", false)) {
			properties.put("membership.rpc.address", "127.0.0.1:0");
		}
	}

	private void useSeparateFiles(Environment environment, Map<String, Object> properties) {
		Binder binder = Binder.get(environment);
		if (!binder.bind("membership.snapshot.path", String.class).orElse("").isBlank()) {
			properties.put("membership.snapshot.path", this.files.resolve("snapshot").toString());
		}
		String keyring = binder.bind("membership.encryption.keyring-file", String.class).orElse("").strip();
		if (!keyring.isEmpty()) {
			Path copy = this.files.resolve("keyring");
			properties.put("membership.encryption.keyring-file", copy.toString());
			try {
				// The file can be the only source of the keys.
				if (Files.exists(Path.of(keyring)) && !Files.exists(copy)) {
					Files.copy(Path.of(keyring), copy);
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

}
