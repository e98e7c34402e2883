package io.membership.agent.internal.mdns;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.List;

import io.membership.gossip.CidrBlock;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link MdnsResponder} on one network interface until it is closed. Owns a
 * thread and a socket, whose port it shares with the host's other responders.
 */
final class MdnsAnnouncement implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(MdnsAnnouncement.class);

	/** The rest of a longer datagram is discarded. Questions come first in a query. */
	private static final int MAX_QUERY_BYTES = 1500;

	/** How long shutdown waits for the thread. */
	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

	private final DatagramChannel channel;

	private final MdnsResponder responder;

	private final Thread thread = Thread.ofPlatform().daemon().name("membership-mdns").unstarted(this::answerQueries);

	private MdnsAnnouncement(DatagramChannel channel, MdnsResponder responder) {
		this.channel = channel;
		this.responder = responder;
	}

	/** Announces the member. Queries are answered as soon as this method returns. */
	static MdnsAnnouncement start(String service, InetSocketAddress advertised, @Nullable NetworkInterface where)
			throws IOException {
		InetAddress address = selectAddress(advertised.getAddress(), where);
		NetworkInterface link = (where != null) ? where : NetworkInterface.getByInetAddress(address);
		List<CidrBlock> subnets = link.getInterfaceAddresses()
			.stream()
			.map((each) -> new CidrBlock(each.getAddress(), each.getNetworkPrefixLength()))
			.toList();
		MdnsResponder responder = new MdnsResponder(service, new InetSocketAddress(address, advertised.getPort()),
				subnets, System.nanoTime());
		return start(openChannel(MdnsLookup.groupFor(address), link), responder);
	}

	/** Answers the queries that arrive on a bound channel, and takes ownership of it. */
	static MdnsAnnouncement start(DatagramChannel channel, MdnsResponder responder) {
		MdnsAnnouncement announcement = new MdnsAnnouncement(channel, responder);
		announcement.thread.start();
		return announcement;
	}

	private static DatagramChannel openChannel(InetSocketAddress group, NetworkInterface link) throws IOException {
		DatagramChannel channel = DatagramChannel.open((group.getAddress() instanceof Inet4Address)
				? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
		try {
			channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
			channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, link);
			channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, MdnsLookup.IP_TTL);
			// Windows cannot bind to the group's address.
			channel.bind(new InetSocketAddress(group.getPort()));
			channel.join(group.getAddress(), link);
			return channel;
		}
		catch (IOException | RuntimeException ex) {
			channel.close();
			throw ex;
		}
	}

	/** The address that is announced, which also determines the network. */
	private static InetAddress selectAddress(InetAddress advertised, @Nullable NetworkInterface where)
			throws IOException {
		NetworkInterface own = NetworkInterface.getByInetAddress(advertised);
		if (own != null && (where == null || own.equals(where))) {
			return advertised;
		}
		if (where == null) {
			throw new IOException("no network interface has the advertised address " + advertised.getHostAddress()
					+ "; name the interface to announce on");
		}
		return InternalMemberlist.addressesOf(where)
			.stream()
			.filter((address) -> address.getClass() == advertised.getClass())
			.findFirst()
			.orElseThrow(() -> new IOException("the interface " + where.getName()
					+ " has no address of the same family as " + advertised.getHostAddress()));
	}

	private void answerQueries() {
		ByteBuffer packet = ByteBuffer.allocate(MAX_QUERY_BYTES);
		while (this.channel.isOpen()) {
			try {
				InetSocketAddress source = (InetSocketAddress) this.channel.receive(packet.clear());
				MdnsResponder.Response response = this.responder.respond(packet.flip(), source, System.nanoTime());
				if (response != null) {
					this.channel.send(response.packet(), response.destination());
				}
			}
			catch (IOException | RuntimeException ex) {
				if (this.channel.isOpen() || this.thread.isInterrupted()) {
					logger.debug("A multicast DNS query could not be answered", SafeText.printable(ex));
				}
			}
		}
	}

	/**
	 * Returns whether queries are answered. An error or an interrupt ends the thread.
	 */
	boolean isRunning() {
		return this.thread.isAlive();
	}

	@Override
	public void close() {
		try {
			this.channel.close();
			this.thread.join(CLOSE_TIMEOUT.toMillis());
		}
		catch (IOException ex) {
			logger.debug("The multicast DNS socket could not be closed", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
