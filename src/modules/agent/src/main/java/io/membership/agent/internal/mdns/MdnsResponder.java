package io.membership.agent.internal.mdns;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import io.membership.gossip.CidrBlock;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;

/**
 * Answers multicast DNS questions for the instances of one service with this member's
 * address. It keeps nothing about other hosts, because anyone on the link can send to it.
 * <p>
 * This is the part of RFC 6762 that Serf's discovery needs: there are no probes,
 * unsolicited responses, response delays, or known-answer suppression. Used by one
 * thread.
 */
final class MdnsResponder {

	/**
	 * A datagram to send.
	 *
	 * @param packet its content
	 * @param destination the querier or the multicast group
	 */
	record Response(ByteBuffer packet, InetSocketAddress destination) {
	}

	/** Allows three lookups by each of 200 members that start together. */
	private static final int UNICAST_BURST = 600;

	/**
	 * After a burst, allows 50 responses per second. A member that has joined repeats its
	 * lookup only every 15 to 60 seconds.
	 */
	private static final long UNICAST_INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

	private static final long MAX_CREDIT_NANOS = UNICAST_BURST * UNICAST_INTERVAL_NANOS;

	private final String service;

	private final InetSocketAddress location;

	private final List<CidrBlock> subnets;

	/** RFC 6762, section 6. */
	private final RateLimit multicastLimit = new RateLimit(Duration.ofSeconds(1));

	private long creditNanos = MAX_CREDIT_NANOS;

	private long creditedAtNanos;

	/**
	 * Creates a responder.
	 * @param service name of the service
	 * @param location the address and port to announce
	 * @param subnets the addresses of the interface, with their prefix lengths
	 * @param nanoTime the current time
	 */
	MdnsResponder(String service, InetSocketAddress location, List<CidrBlock> subnets, long nanoTime) {
		this.service = service;
		this.location = location;
		this.subnets = subnets;
		this.creditedAtNanos = nanoTime;
	}

	/**
	 * Returns the response to a datagram, or {@code null} to ignore it. A query from a
	 * port other than 5353, such as Serf's or ours, is answered by unicast (RFC 6762,
	 * section 6.7).
	 */
	@Nullable Response respond(ByteBuffer packet, InetSocketAddress source, long nanoTime) throws SocketException {
		DnsMessage.Question question = DnsMessage.findQuestion(packet, this.service);
		if (question == null || !(isOnLink(source.getAddress()) || isLocalOverLoopback(source.getAddress()))) {
			return null;
		}
		if (source.getPort() != MdnsLookup.PORT) {
			return tryAcquireUnicast(nanoTime) ? createResponse(question, source) : null;
		}
		return this.multicastLimit.tryAcquire(nanoTime)
				? createResponse(null, MdnsLookup.groupFor(this.location.getAddress())) : null;
	}

	private Response createResponse(DnsMessage.@Nullable Question repeated, InetSocketAddress destination) {
		return new Response(ByteBuffer.wrap(DnsMessage.encodeResponse(this.service, this.location, repeated)),
				destination);
	}

	/**
	 * Checks the source as in RFC 6762, sections 5.5 and 11. The socket also receives
	 * unicast datagrams from every interface, and the JDK reports neither the interface
	 * nor the destination, so the check applies to multicast too. All links share the
	 * link-local prefix of IPv6, and only the scope distinguishes them.
	 */
	private boolean isOnLink(InetAddress source) {
		return this.subnets.stream()
			.anyMatch((subnet) -> subnet.contains(source)
					&& (!source.isLinkLocalAddress() || scopeOf(source) == scopeOf(subnet.network())));
	}

	/**
	 * Linux sends a Serf agent's query on the loopback interface from the address of
	 * another interface, or from 0.0.0.0. The response does not leave this host.
	 */
	private boolean isLocalOverLoopback(InetAddress source) throws SocketException {
		return this.location.getAddress().isLoopbackAddress()
				&& (source.isAnyLocalAddress() || NetworkInterface.getByInetAddress(source) != null);
	}

	private static int scopeOf(InetAddress address) {
		return (address instanceof Inet6Address ipv6) ? ipv6.getScopeId() : 0;
	}

	/**
	 * Takes a token from a bucket that all sources share. A response is larger than its
	 * query, so without a limit, forged queries would amplify an attack on a third host.
	 */
	private boolean tryAcquireUnicast(long nanoTime) {
		this.creditNanos = Math.min(MAX_CREDIT_NANOS, this.creditNanos + (nanoTime - this.creditedAtNanos));
		this.creditedAtNanos = nanoTime;
		if (this.creditNanos < UNICAST_INTERVAL_NANOS) {
			return false;
		}
		this.creditNanos -= UNICAST_INTERVAL_NANOS;
		return true;
	}

}
