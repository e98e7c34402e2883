package io.membership.agent.internal.mdns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Discovers members on the local network by multicast DNS, including Serf agents started
 * with {@code -discover NAME}. Uses the service {@code _serf_NAME._tcp.local.}, one
 * instance for each member.
 * <p>
 * As a {@link SeedProvider} it sends a query on every call; {@link #announce} lets the
 * others find this member. Any host on the network may answer and be joined, so encrypt a
 * cluster that relies on this. If multicast does not work, a warning is logged and the
 * announcement is retried with each query. Thread-safe.
 */
public final class MdnsDiscovery implements AnnouncingSeedProvider {

	private static final Logger logger = LoggerFactory.getLogger(MdnsDiscovery.class);

	/**
	 * Matches DNS labels of up to 63 characters. The first is limited to 57, because it
	 * gets the prefix {@code _serf_}.
	 */
	private static final Pattern CLUSTER_NAME_PATTERN = Pattern.compile("[A-Za-z0-9_-]{1,57}(\\.[A-Za-z0-9_-]{1,63})*");

	/** Leaves room for the first label in the name of the service instance. */
	private static final int MAX_CLUSTER_NAME_LENGTH = 128;

	private final String clusterName;

	private final @Nullable String interfaceName;

	private final String serviceName;

	private final MdnsLookup lookup;

	private final Object announceLock = new Object();

	/** The address to announce; {@code null} while nothing is to be announced. */
	private @Nullable InetSocketAddress advertised;

	private @Nullable MdnsAnnouncement announcement;

	private boolean failureLogged;

	/**
	 * Creates an instance without sending anything.
	 * @param clusterName name under which the members find each other: letters, digits,
	 * dashes and underscores, with dots between words
	 * @param interfaceName network interface to use, such as {@code eth0}; {@code null}
	 * to query on all multicast interfaces except loopback, and announce on the one with
	 * the advertised address
	 * @throws IllegalArgumentException if the name of the cluster is invalid
	 */
	public MdnsDiscovery(String clusterName, @Nullable String interfaceName) {
		if (clusterName.length() > MAX_CLUSTER_NAME_LENGTH || !CLUSTER_NAME_PATTERN.matcher(clusterName).matches()) {
			throw new IllegalArgumentException("'" + SafeText.of(clusterName)
					+ "' is not a valid mDNS cluster name; use up to 57 letters, digits, dashes and underscores, or several such "
					+ "words with dots between them");
		}
		this.clusterName = clusterName;
		this.interfaceName = interfaceName;
		this.serviceName = "_serf_" + clusterName + "._tcp.local";
		this.lookup = new MdnsLookup(this.serviceName);
	}

	/**
	 * Lets the others find this member until {@link #close}. Can be called again after
	 * closing. Does not wait for the network.
	 * @param name name of this member, which is not announced
	 * @param advertised address that the others reach it at
	 */
	@Override
	public void announce(String name, InetSocketAddress advertised) {
		synchronized (this.announceLock) {
			this.advertised = advertised;
			announceIfNeeded();
		}
	}

	@Override
	public String description() {
		return "multicast DNS " + this.clusterName + " (same subnet only)";
	}

	/**
	 * Asks for the members on the network. Blocks for up to a second.
	 * @return the addresses, without this member's own
	 * @throws IOException if multicast does not work
	 */
	@Override
	public List<String> seeds() throws IOException {
		InetSocketAddress own;
		synchronized (this.announceLock) {
			announceIfNeeded();
			own = this.advertised;
		}
		return this.lookup.findInstances(multicastInterfaces(), own).stream().map(Addresses::format).toList();
	}

	/**
	 * Withdraws the announcement. Waits at most a few seconds. Idempotent.
	 */
	@Override
	public void close() {
		synchronized (this.announceLock) {
			this.advertised = null;
			withdrawAnnouncement();
		}
	}

	/** Requires the lock. */
	private void withdrawAnnouncement() {
		if (this.announcement != null) {
			this.announcement.close();
			this.announcement = null;
		}
	}

	/** Also replaces an announcement whose thread has ended. Requires the lock. */
	private void announceIfNeeded() {
		if (this.advertised == null || (this.announcement != null && this.announcement.isRunning())) {
			return;
		}
		withdrawAnnouncement();
		try {
			this.announcement = MdnsAnnouncement.start(this.serviceName, this.advertised,
					(this.interfaceName != null) ? requireInterface(this.interfaceName) : null);
			logger.info("Announcing this member by multicast DNS as {}", this.serviceName);
		}
		catch (IOException | RuntimeException ex) {
			logFailure("This member could not be announced by multicast DNS", ex);
		}
	}

	/** Warns the first time, then logs at DEBUG. Requires the lock. */
	private void logFailure(String message, Throwable cause) {
		logger.atLevel(this.failureLogged ? Level.DEBUG : Level.WARN)
			.log("{}: {}", message, SafeText.of(String.valueOf(cause.getMessage())));
		this.failureLogged = true;
	}

	private List<NetworkInterface> multicastInterfaces() throws IOException {
		if (this.interfaceName != null) {
			return List.of(requireInterface(this.interfaceName));
		}
		List<NetworkInterface> usable = new ArrayList<>();
		for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
			if (each.isUp() && each.supportsMulticast() && !each.isLoopback()) {
				usable.add(each);
			}
		}
		return usable;
	}

	private static NetworkInterface requireInterface(String name) throws IOException {
		NetworkInterface found;
		try {
			found = NetworkInterface.getByName(name);
		}
		catch (SocketException ex) {
			throw new IOException("no network interface '" + SafeText.of(name) + "'", ex);
		}
		if (found == null) {
			throw new IOException("no network interface '" + SafeText.of(name) + "'");
		}
		return found;
	}

}
