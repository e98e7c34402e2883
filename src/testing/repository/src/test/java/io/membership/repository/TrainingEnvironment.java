package io.membership.repository;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import io.membership.gossip.SeedProvider;
import io.membership.seeds.FileSeeds;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Runs a shell script next to mocks of everything that a production member contacts, and
 * prints the name of each mock that is contacted. The ports are fixed, so it must run in
 * a private network.
 */
final class TrainingEnvironment {

	static final String CONTACTED = "contacted: ";

	private static final Map<String, Integer> TCP_MOCKS = Map.of("join", 9001, "file", 9002, "bean", 9003, "snapshot",
			9004, "database", 9005, "consul", 9006);

	static final List<String> MOCKS = List.of("join", "file", "bean", "snapshot", "database", "consul", "dns", "mdns");

	static final String SNAPSHOT = "alive: production-1 127.0.0.1:9004\n";

	private static final String CONFIGURATION = """
			spring.application.name=orders
			membership.encryption.keys=${GOSSIP_KEY}
			membership.encryption.keyring-file=keyring.json
			membership.snapshot.path=snapshot
			membership.bind-interface=overlay0
			membership.join[0]=127.0.0.1:9001
			membership.seeds.file=seeds.txt
			membership.seeds.jdbc.enabled=true
			membership.seeds.dns=orders.example
			membership.seeds.srv=_gossip._tcp.orders.example
			membership.seeds.name-servers=127.0.0.1:9053
			membership.seeds.mdns=orders
			membership.seeds.mdns-interface=lo
			membership.services.consul.url=http://127.0.0.1:9006
			membership.rpc.enabled=true
			membership.event-handlers=touch handled
			membership.wait-for-join=1m
			membership.fail-fast=true
			membership.start.min-members=3
			membership.quorum.size=2
			""";

	/** The default ports of gossip, RPC and HTTP, which a training must not need. */
	private static final List<Integer> OCCUPIED_PORTS = List.of(7946, 7373, 8080);

	private static final Set<String> contacted = ConcurrentHashMap.newKeySet();

	private TrainingEnvironment() {
	}

	/** Writes the production configuration of the application and its files. */
	static void configure(Path folder) throws IOException {
		Files.writeString(folder.resolve("application.properties"), CONFIGURATION);
		Files.writeString(folder.resolve("seeds.txt"), "127.0.0.1:9002");
		Files.writeString(folder.resolve("bean.txt"), "127.0.0.1:9003");
		Files.writeString(folder.resolve("snapshot"), SNAPSHOT);
	}

	/** Runs the script in the first argument, and exits with its exit code. */
	public static void main(String[] args) throws Exception {
		for (Map.Entry<String, Integer> mock : TCP_MOCKS.entrySet()) {
			accept(mock.getKey(), mock.getValue());
		}
		for (int port : OCCUPIED_PORTS) {
			accept("port " + port, port);
		}
		receive("dns", new DatagramSocket(9053, InetAddress.getLoopbackAddress()));
		MulticastSocket multicast = new MulticastSocket(5353);
		multicast.joinGroup(new InetSocketAddress("224.0.0.251", 0), NetworkInterface.getByName("lo"));
		receive("mdns", multicast);
		System.exit(new ProcessBuilder("sh", "-ec", args[0]).inheritIO().start().waitFor());
	}

	private static void accept(String name, int port) throws IOException {
		ServerSocket server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
		report(name, () -> {
			server.accept().close();
			return null;
		});
	}

	private static void receive(String name, DatagramSocket socket) {
		report(name, () -> {
			socket.receive(new DatagramPacket(new byte[1], 1));
			return null;
		});
	}

	private static void report(String name, Callable<?> nextContact) {
		Thread.ofPlatform().daemon().start(() -> {
			try {
				while (true) {
					nextContact.call();
					if (contacted.add(name)) {
						System.out.println(CONTACTED + name);
					}
				}
			}
			catch (Exception ex) {
				ex.printStackTrace();
				System.exit(1);
			}
		});
	}

	/** The application that is trained. */
	@EnableAutoConfiguration
	static class Application {

		public static void main(String[] args) {
			SpringApplication.run(Application.class, args);
		}

		@Bean
		SeedProvider seeds() {
			return new FileSeeds(Path.of("bean.txt"));
		}

		@Bean
		DataSource dataSource() {
			return new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:9005/orders");
		}

	}

}
