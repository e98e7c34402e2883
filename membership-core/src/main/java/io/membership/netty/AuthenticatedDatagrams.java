package io.membership.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import javax.crypto.Mac;

import io.membership.Addresses;
import io.membership.runtime.FrameRefusedException;
import io.membership.runtime.Transport.FailureCallback;
import io.membership.runtime.TransportDrop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Extends TLS admission to UDP: datagrams are exchanged only with peers that have
 * completed a handshake, which each datagram proves with a {@link Ticket}. Otherwise the
 * gossip key alone would make a member of a peer whose certificate is refused.
 * <p>
 * The first packet to a peer waits for the handshake. A receiver that does not accept a
 * ticket, for example after a restart or a reload, returns the header of the datagram.
 * The sender then obtains a new ticket and repeats the packet once. Confined to the event
 * loop.
 */
final class AuthenticatedDatagrams implements PacketOutput {

	/**
	 * Maximum number of tickets in each direction; the least recently used is evicted.
	 */
	private static final int MAX_TICKETS = 16 * 1024;

	private static final int MAX_REQUESTS = 1024;

	/** Maximum total size of the packets that wait for one ticket. */
	private static final int MAX_WAITING_BYTES = 16 * 1024;

	/** Number of recent packets that can be repeated. */
	private static final int MAX_SENT = 128;

	/** How long packets fail fast after a failed request. */
	private static final long BACKOFF = TimeUnit.MILLISECONDS.toNanos(200);

	private final PacketOutput socket;

	private final Connector connector;

	private final StreamContext streams;

	private final SecureRandom random = new SecureRandom();

	private final Mac mac = Ticket.newMac();

	private final Map<Long, Ticket> issued = new LinkedHashMap<>(16, 0.75f, true);

	private final Map<InetSocketAddress, Ticket> held = new LinkedHashMap<>(16, 0.75f, true);

	private final Map<InetSocketAddress, Request> requests = new HashMap<>();

	/** Recent packets by the header of their datagram. */
	private final Map<ByteBuffer, Packet> sent = new LinkedHashMap<>();

	AuthenticatedDatagrams(PacketOutput socket, Connector connector, StreamContext streams) {
		this.socket = socket;
		this.connector = connector;
		this.streams = streams;
	}

	@Override
	public void send(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		if (to.isUnresolved()) {
			// reports the failure
			this.socket.send(to, packet, onFailure);
		}
		else {
			send(new Packet(AddressFamilies.normalize(to), packet, onFailure, false));
		}
	}

	private void send(Packet packet) {
		Ticket ticket = this.held.get(packet.to);
		if (ticket != null && ticket.isCurrent()) {
			write(ticket, packet);
			return;
		}
		Request request = this.requests.get(packet.to);
		if (request != null) {
			request.add(packet);
		}
		else if (this.requests.size() >= MAX_REQUESTS) {
			fail(packet, new IOException("too many TLS handshakes are in progress"));
		}
		else {
			new Request(packet.to).start(packet);
		}
	}

	private void write(Ticket ticket, Packet packet) {
		byte[] datagram = ticket.sign(this.mac, packet.bytes);
		if (!packet.repeated) {
			put(this.sent, ByteBuffer.wrap(Arrays.copyOf(datagram, Ticket.HEADER_BYTES)), packet, MAX_SENT);
		}
		this.socket.send(packet.to, datagram, packet.onFailure);
	}

	/**
	 * Returns the packet in a datagram, or {@code null} if its sender is not admitted.
	 */
	byte @Nullable [] receive(InetSocketAddress from, byte[] datagram) {
		if (datagram.length == Ticket.HEADER_BYTES) {
			returned(from, datagram);
			return null;
		}
		if (datagram.length > Ticket.HEADER_BYTES && datagram[0] == TicketRequest.MARKER) {
			byte[] header = Arrays.copyOf(datagram, Ticket.HEADER_BYTES);
			byte[] packet = Arrays.copyOfRange(datagram, Ticket.HEADER_BYTES, datagram.length);
			Ticket ticket = this.issued.get(Ticket.idOf(header));
			if (ticket == null || !ticket.isCurrent()) {
				// smaller than the datagram and never answered, so it cannot amplify
				// traffic
				this.socket.send(from, header, null);
			}
			else if (ticket.verify(this.mac, header, packet)) {
				return packet;
			}
		}
		this.streams.boundary().dropped(TransportDrop.NOT_ADMITTED, from);
		return null;
	}

	private void returned(InetSocketAddress from, byte[] header) {
		Packet packet = this.sent.remove(ByteBuffer.wrap(header));
		// a peer with several addresses may answer from another one
		InetSocketAddress peer = (packet != null) ? packet.to : from;
		this.held.computeIfPresent(peer, (address, ticket) -> (ticket.id() != Ticket.idOf(header)) ? ticket : null);
		if (packet != null) {
			send(new Packet(peer, packet.bytes, null, true));
		}
	}

	/** Returns the handler that answers a {@link TicketRequest} on an inbound stream. */
	ChannelHandler issuer() {
		return new Issuer();
	}

	@Override
	public void unreachable(InetSocketAddress peer) {
		this.socket.unreachable(peer);
	}

	@Override
	public void close() {
		List.copyOf(this.requests.values()).forEach(Request::cancel);
		this.socket.close();
	}

	/** Reports later on the loop, never inside the call to send. */
	private void fail(Packet packet, Throwable cause) {
		FailureCallback onFailure = packet.onFailure;
		if (onFailure != null) {
			this.streams.runtime().execute(() -> onFailure.failed(cause));
		}
	}

	private static <K, V> void put(Map<K, V> map, K key, V value, int max) {
		map.put(key, value);
		if (map.size() > max) {
			map.remove(map.keySet().iterator().next());
		}
	}

	private record Packet(InetSocketAddress to, byte[] bytes, @Nullable FailureCallback onFailure, boolean repeated) {
	}

	/** The packets that wait for the ticket of one peer. */
	private final class Request {

		private final InetSocketAddress peer;

		private final List<Packet> waiting = new ArrayList<>();

		private int waitingBytes;

		private @Nullable CompletableFuture<Ticket> result;

		private @Nullable Throwable failure;

		Request(InetSocketAddress peer) {
			this.peer = peer;
		}

		void start(Packet first) {
			AuthenticatedDatagrams.this.requests.put(this.peer, this);
			add(first);
			this.result = new TicketRequest(this.peer).send(AuthenticatedDatagrams.this.connector,
					AuthenticatedDatagrams.this.streams.timers());
			this.result.whenComplete((ticket, cause) -> {
				if (cause == null) {
					granted(ticket);
				}
				else {
					failed(cause);
				}
			});
		}

		void add(Packet packet) {
			if (this.failure != null) {
				fail(packet, this.failure);
			}
			else if (this.waitingBytes >= MAX_WAITING_BYTES) {
				fail(packet, new IOException("too many packets wait for " + Addresses.format(this.peer)));
			}
			else {
				this.waiting.add(packet);
				this.waitingBytes += packet.bytes.length;
			}
		}

		void cancel() {
			if (this.result != null) {
				this.result.cancel(false);
			}
		}

		private void granted(Ticket ticket) {
			AuthenticatedDatagrams.this.requests.remove(this.peer);
			put(AuthenticatedDatagrams.this.held, this.peer, ticket, MAX_TICKETS);
			this.waiting.forEach((packet) -> write(ticket, packet));
		}

		private void failed(Throwable cause) {
			this.failure = cause;
			this.waiting.forEach((packet) -> fail(packet, cause));
			this.waiting.clear();
			StreamContext context = AuthenticatedDatagrams.this.streams;
			if (cause instanceof FrameRefusedException refusal && refusal.reason() == TransportDrop.TLS_REFUSED) {
				context.boundary().dropped(refusal.reason(), this.peer);
			}
			context.timers().schedule(BACKOFF, () -> AuthenticatedDatagrams.this.requests.remove(this.peer));
		}

	}

	/** Answers a request, or steps aside if the stream carries something else. */
	private final class Issuer extends ChannelInboundHandlerAdapter {

		private boolean answered;

		@Override
		public void channelRead(ChannelHandlerContext context, Object message) {
			ByteBuf bytes = (ByteBuf) message;
			if (this.answered || !bytes.isReadable()) {
				bytes.release();
			}
			else if (bytes.getByte(bytes.readerIndex()) == TicketRequest.MARKER) {
				bytes.release();
				this.answered = true;
				byte[] secret = new byte[Ticket.BYTES];
				AuthenticatedDatagrams.this.random.nextBytes(secret);
				secret[0] = TicketRequest.MARKER;
				Ticket ticket = new Ticket(secret, TrustMonitor.trustOf(context.channel()));
				put(AuthenticatedDatagrams.this.issued, ticket.id(), ticket, MAX_TICKETS);
				context.writeAndFlush(Unpooled.wrappedBuffer(secret));
			}
			else {
				context.fireChannelRead(message);
				if (!context.isRemoved()) {
					context.pipeline().remove(this);
				}
			}
		}

	}

}
