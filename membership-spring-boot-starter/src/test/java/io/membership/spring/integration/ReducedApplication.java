package io.membership.spring.integration;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.testing.TestCertificates;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;

import static io.membership.testing.Eventually.result;

/**
 * An application that is started with a class path of its own, so that nothing but the
 * JDK's types passes between it and the test.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class ReducedApplication {

	/**
	 * Starts and stops it.
	 * @return the names of its beans, if its member runs
	 */
	public static String[] beans() {
		SpringApplication application = new SpringApplication(ReducedApplication.class);
		try (ConfigurableApplicationContext context = application.run("--membership.bind-address=127.0.0.1",
				"--membership.bind-port=0", "--server.port=0", "--server.address=127.0.0.1",
				"--spring.main.banner-mode=off", "--management.endpoints.web.exposure.include=*",
				"--management.endpoints.jmx.exposure.include=*", "--spring.jmx.enabled=true")) {
			if (!context.getBean(Memberlist.class).isRunning()) {
				throw new IllegalStateException("The member does not run");
			}
			return Arrays.stream(context.getBeanDefinitionNames())
				.filter((name) -> context.getBeanFactory().getType(name) != null
						&& context.getType(name).getName().startsWith("io.membership."))
				.map((name) -> context.getType(name).getSimpleName())
				.toArray(String[]::new);
		}
	}

	/**
	 * Joins a member, sends it a message by TCP, and joins a peer that resets the
	 * connection.
	 * @return the reasons why joins have failed
	 * @throws Exception if the message is not sent
	 */
	public static String[] streams() throws Exception {
		try (ConfigurableApplicationContext one = start("--membership.node-name=one");
				ConfigurableApplicationContext two = start("--membership.node-name=two");
				ServerSocket resetting = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			Member other = one.getBean(Memberlist.class).localMember();
			Memberlist member = two.getBean(Memberlist.class);
			List<String> failures = new ArrayList<>(
					result(member.join(List.of(Addresses.format(other.address()))), "the join").failures().values());
			result(member.sendReliable(other, new byte[] { 127 }), "the message");
			CompletableFuture<JoinResult> join = member.join(List.of("127.0.0.1:" + resetting.getLocalPort()));
			try (Socket socket = resetting.accept()) {
				socket.getInputStream().read();
				socket.setSoLinger(true, 0);
			}
			failures.addAll(result(join, "the failure").failures().values());
			return failures.toArray(String[]::new);
		}
	}

	/**
	 * Starts it with each property that needs an optional jar.
	 * @return the setting and the action of each failure
	 */
	public static String[] refusals() {
		String bundle = "--spring.ssl.bundle.pem.members.";
		String files = "=classpath:" + TestCertificates.class.getPackageName().replace('.', '/') + "/tls/";
		return new String[] {
				refusal("--membership.ssl.bundle=members", bundle + "keystore.certificate" + files + "member.pem",
						bundle + "keystore.private-key" + files + "member-key.pem",
						bundle + "truststore.certificate" + files + "ca.pem"),
				refusal("--membership.transport.packets=tcp") };
	}

	private static String refusal(String... properties) {
		try {
			start(properties).close();
			return "none";
		}
		catch (RuntimeException ex) {
			if (NestedExceptionUtils.getMostSpecificCause(ex) instanceof ConfigException refusal) {
				return refusal.setting() + ": " + refusal.action();
			}
			throw ex;
		}
	}

	private static ConfigurableApplicationContext start(String... properties) {
		List<String> arguments = new ArrayList<>(List.of(properties));
		Collections.addAll(arguments, "--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
				"--membership.transport.tcp-timeout=1m", "--spring.main.banner-mode=off");
		return SpringApplication.run(ReducedApplication.class, arguments.toArray(String[]::new));
	}

}
