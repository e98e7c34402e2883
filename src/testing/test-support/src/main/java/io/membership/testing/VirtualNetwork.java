package io.membership.testing;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Hosts with separate interfaces, addresses, routes and names on one machine: Linux
 * network namespaces, connected to bridges by veth pairs. Nothing in it reaches the real
 * network. Creating one requires root. Used by one thread; {@link #close} removes
 * everything, as the end of the JVM does, and a JVM removes what one that was killed has
 * left.
 */
public final class VirtualNetwork implements AutoCloseable {

	private static final String NAMESPACE_PREFIX = "membership-test-";

	private static final AtomicInteger networkCounter = new AtomicInteger();

	private final String namespacePrefix = NAMESPACE_PREFIX + ProcessHandle.current().pid() + "-"
			+ networkCounter.incrementAndGet() + "-";

	private final List<VirtualHost> hosts = new ArrayList<>();

	private final List<String> switches = new ArrayList<>();

	private final Thread shutdownHook = new Thread(this::removeNamespaces);

	/** The ports of the switches, by the namespaces of their hosts. */
	private final Map<String, List<Port>> switchPortsByNamespace = new HashMap<>();

	private int vethCount;

	private record Port(String name, String switchNamespace) {
	}

	/** Creates an empty network. */
	public VirtualNetwork() {
		removeLeftovers();
		Runtime.getRuntime().addShutdownHook(this.shutdownHook);
	}

	/**
	 * Checks whether this machine allows tests to create such a network.
	 * @return what is missing, or empty
	 */
	public static Optional<String> missingRequirement() {
		try (VirtualNetwork network = new VirtualNetwork()) {
			network.addHost("probe").connect("eth0", "lan", "192.0.2.1/24").run("true");
			return Optional.empty();
		}
		catch (IllegalStateException | UncheckedIOException ex) {
			return Optional.of("cannot create network namespaces: " + ex.getMessage());
		}
	}

	/**
	 * Adds a host that has loopback only.
	 * @param name its name, also the one that its processes see
	 */
	public VirtualHost addHost(String name) {
		VirtualHost host = new VirtualHost(this, name, this.namespacePrefix + name);
		this.hosts.add(host);
		host.create();
		return host;
	}

	/**
	 * Kills the processes of a host and removes it, so that its name and its addresses
	 * can be used again.
	 */
	public void removeHost(VirtualHost host) {
		// the kernel keeps a deleted namespace until its last socket has timed out
		for (Port port : this.switchPortsByNamespace.getOrDefault(host.namespace(), List.of())) {
			ip("-n", port.switchNamespace(), "link", "del", port.name());
		}
		this.switchPortsByNamespace.remove(host.namespace());
		this.hosts.remove(host);
		host.remove();
	}

	/** Connects an interface of a host to a switch, which may be new. */
	void connect(String namespace, String interfaceName, String toSwitch) {
		String other = this.namespacePrefix + "switch-" + toSwitch;
		if (!this.switches.contains(other)) {
			this.switches.add(other);
			ip("netns", "add", other);
			for (String bridge : List.of("bridge", "part")) {
				ip("-n", other, "link", "add", bridge, "type", "bridge");
				ip("-n", other, "link", "set", bridge, "up");
			}
		}
		String port = "port" + ++this.vethCount;
		ip("link", "add", interfaceName, "netns", namespace, "type", "veth", "peer", "name", port, "netns", other);
		ip("-n", other, "link", "set", port, "master", "bridge", "up");
		this.switchPortsByNamespace.computeIfAbsent(namespace, (host) -> new ArrayList<>()).add(new Port(port, other));
	}

	/**
	 * Partitions the network into two parts, whose hosts do not reach each other.
	 * @param part the hosts of one part
	 */
	public void partition(Collection<VirtualHost> part) {
		attachToBridge(part, "part");
	}

	/**
	 * Connects hosts with the others again, after {@link #partition}.
	 * @param part the hosts
	 */
	public void heal(Collection<VirtualHost> part) {
		attachToBridge(part, "bridge");
	}

	/** One command for each switch: flapping networks need it to be fast. */
	private void attachToBridge(Collection<VirtualHost> part, String bridge) {
		for (String each : this.switches) {
			String changes = part.stream()
				.flatMap((host) -> this.switchPortsByNamespace.getOrDefault(host.namespace(), List.of()).stream())
				.filter((port) -> port.switchNamespace().equals(each))
				.map((port) -> "link set " + port.name() + " master " + bridge + "\n")
				.collect(Collectors.joining());
			runCommand(List.of("sh", "-c", "printf '" + changes + "' | ip -n " + each + " -batch -"));
		}
	}

	/** Runs the program {@code ip}. */
	static void ip(String... arguments) {
		List<String> command = new ArrayList<>(List.of("ip"));
		command.addAll(List.of(arguments));
		runCommand(command);
	}

	static void runCommand(List<String> command) {
		ProgramResult result = ProgramResult.of(command.toArray(String[]::new));
		if (!result.isSuccess()) {
			throw new IllegalStateException(String.join(" ", command) + ": " + result.output().strip());
		}
	}

	/** Ends the processes of the hosts and removes the network. */
	@Override
	public void close() {
		removeNamespaces();
		Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
	}

	private synchronized void removeNamespaces() {
		this.hosts.forEach(VirtualHost::remove);
		this.hosts.clear();
		this.switches.forEach((each) -> ProgramResult.of("ip", "netns", "del", each));
		this.switches.clear();
	}

	/** Removes the namespaces of test runs that were killed. */
	private static void removeLeftovers() {
		ProgramResult.of("ip", "netns", "list")
			.output()
			.lines()
			.map((line) -> substringBefore(line, ' '))
			.filter((name) -> name.startsWith(NAMESPACE_PREFIX) && !isOwnerProcessRunning(name))
			.forEach((name) -> {
				ProgramResult.of("ip", "netns", "del", name);
				VirtualHost.removeFiles(name);
			});
	}

	private static String substringBefore(String text, char end) {
		int index = text.indexOf(end);
		return (index < 0) ? text : text.substring(0, index);
	}

	private static boolean isOwnerProcessRunning(String namespace) {
		String pid = substringBefore(namespace.substring(NAMESPACE_PREFIX.length()), '-');
		try {
			return ProcessHandle.of(Long.parseLong(pid)).isPresent();
		}
		catch (NumberFormatException ex) {
			return true;
		}
	}

}
