package io.membership.sample.memberlist;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.membership.Keyring;
import io.membership.gossip.MemberlistConfig;

/**
 * The command line of the sample.
 *
 * @param name name of the member, unique in the cluster
 * @param bindAddress IP address to bind to
 * @param port port for UDP and TCP; 0 for a free one
 * @param greetingInterval time between two greetings
 * @param seeds addresses of members to join
 */
record Options(String name, String bindAddress, int port, Duration greetingInterval, List<String> seeds) {

	static final String USAGE = """
			Arguments: [--name=NAME] [--bind=ADDRESS] [--port=PORT] [--interval=SECONDS] [HOST:PORT ...]
			  --name      name of the member, unique in the cluster
			  --bind      address to bind to; 127.0.0.1 reaches members on this machine only
			  --port      port for UDP and TCP, 7946 by default; 0 takes a free one
			  --interval  seconds between two greetings, 5 by default
			  HOST:PORT   members to join, written in Java or in Go
			To reach other machines, set the environment variable GOSSIP_KEY to the cluster's key in Base64.""";

	/**
	 * Reads the arguments.
	 * @throws IllegalArgumentException if one is invalid; the message names it
	 */
	static Options parse(String... arguments) {
		Options options = new Options("member-" + ProcessHandle.current().pid(), "127.0.0.1", 7946,
				Duration.ofSeconds(5), List.of());
		for (String argument : arguments) {
			options = options.withArgument(argument);
		}
		return options;
	}

	private Options withArgument(String argument) {
		String value = argument.substring(argument.indexOf('=') + 1);
		if (argument.startsWith("--name=")) {
			return new Options(value, this.bindAddress, this.port, this.greetingInterval, this.seeds);
		}
		if (argument.startsWith("--bind=")) {
			return new Options(this.name, value, this.port, this.greetingInterval, this.seeds);
		}
		if (argument.startsWith("--port=")) {
			return new Options(this.name, this.bindAddress, parseNumber(argument, value, 0), this.greetingInterval,
					this.seeds);
		}
		if (argument.startsWith("--interval=")) {
			return new Options(this.name, this.bindAddress, this.port,
					Duration.ofSeconds(parseNumber(argument, value, 1)), this.seeds);
		}
		if (argument.startsWith("-")) {
			throw new IllegalArgumentException("Unknown argument: " + argument);
		}
		List<String> more = new ArrayList<>(this.seeds);
		more.add(argument);
		return new Options(this.name, this.bindAddress, this.port, this.greetingInterval, more);
	}

	private static int parseNumber(String argument, String value, int min) {
		if (!value.matches("\\d{1,5}") || Integer.parseInt(value) < min || Integer.parseInt(value) > 65535) {
			throw new IllegalArgumentException("Not a number from " + min + " to 65535: " + argument);
		}
		return Integer.parseInt(value);
	}

	/** Returns memberlist's settings for a local network, with these options. */
	MemberlistConfig toMemberlistConfig() throws UnknownHostException {
		InetAddress address = InetAddress.getByName(this.bindAddress);
		String key = System.getenv("GOSSIP_KEY");
		Keyring keys = (key != null) ? Keyring.of(List.of(Base64.getDecoder().decode(key.strip()))) : Keyring.empty();
		return MemberlistConfig.lan(this.name)
			.withEncryption((encryption) -> encryption.withKeyring(keys))
			.withNetwork((network) -> network.withBindAddress(address).withBindPort(this.port))
			.withSeeds((seeds) -> seeds.withAddresses(this.seeds));
	}

}
