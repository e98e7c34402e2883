package io.membership.internal.runtime.stream;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport.ExchangeCallback;
import io.membership.internal.runtime.Transport.LinkTransfer;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The streams and links of one member, with the limits that they share. Confined to the
 * event loop, except for {@link #start}.
 */
public final class StreamEngine {

	/** The limit for one address within {@link #MAX_PERSISTENT_CONNECTIONS}. */
	public static final int MAX_PERSISTENT_CONNECTIONS_PER_ADDRESS = 1024;

	/** Connections that carry packets or watch for a process exit. */
	private static final int MAX_PERSISTENT_CONNECTIONS = 8192;

	final TransportOptions options;

	final NodeRuntime runtime;

	final StreamErrors errors;

	final ByteBudget budget;

	final BooleanSupplier overloaded;

	/** Separate, so that only a peer that has answered a challenge can use it up. */
	final ByteBudget linkBudget;

	/** The links that have been admitted, the idlest first. */
	final SequencedSet<InboundLink> inboundLinks = new LinkedHashSet<>();

	final Set<OutboundStream> outboundStreams = new LinkedHashSet<>();

	private final OutboundLinks outboundLinks;

	private final Connection.Dialer dialer;

	private final StreamLimits limits;

	private final StreamLimits persistentLimits = new StreamLimits(MAX_PERSISTENT_CONNECTIONS,
			MAX_PERSISTENT_CONNECTIONS_PER_ADDRESS);

	private volatile @Nullable TransportHandler handler;

	private boolean closed;

	/**
	 * Creates the engine.
	 * @param budget limits the frames of streams
	 * @param overloaded whether earlier packets have left too many tasks to accept more
	 */
	public StreamEngine(TransportOptions options, NodeRuntime runtime, StreamErrors errors, ByteBudget budget,
			Connection.Dialer dialer, BooleanSupplier overloaded) {
		this.options = options;
		this.runtime = runtime;
		this.errors = errors;
		this.budget = budget;
		this.dialer = dialer;
		this.overloaded = overloaded;
		this.limits = new StreamLimits(options.maxInboundStreams(), options.maxInboundStreamsPerAddress());
		this.linkBudget = new ByteBudget(options.inboundByteBudget());
		this.outboundLinks = new OutboundLinks(options.inboundByteBudget());
	}

	/** Sets the handler, once. May be called on any thread. */
	public synchronized void start(TransportHandler handler) {
		if (this.handler != null) {
			throw new IllegalStateException("the transport has been started already");
		}
		this.handler = handler;
	}

	public TransportHandler handler() {
		TransportHandler started = this.handler;
		if (started == null) {
			throw new IllegalStateException("the transport has not been started");
		}
		return started;
	}

	/**
	 * Admits a connection that a peer has opened, before anything is read from it.
	 * @return its permit; {@code null} if it exceeds a limit and must be closed
	 */
	public @Nullable Permit tryAdmit(InetSocketAddress from) {
		if (this.limits.tryAcquire(from.getAddress())) {
			return new Permit(from.getAddress(), this.limits, this.persistentLimits);
		}
		this.errors.reportDrop(TransportDrop.STREAM_LIMIT, from);
		return null;
	}

	/** Starts to read a stream or a link from a connection that has been admitted. */
	public void accept(Connection connection, InetSocketAddress from, Permit permit) {
		connection.setListener(new InboundStream(this, connection, from, permit));
	}

	/** See {@link io.membership.internal.runtime.Transport#sendFrame}. */
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		openStream(to, frame, timeout, null, callback);
	}

	/** See {@link io.membership.internal.runtime.Transport#exchange}. */
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		openStream(to, request, timeout, handler().replyScanner(), callback);
	}

	private void openStream(InetSocketAddress to, byte[] request, Duration timeout, @Nullable FrameScanner replyScanner,
			ExchangeCallback callback) {
		if (!this.closed) {
			OutboundStream stream = new OutboundStream(this, to, request, timeout, replyScanner, callback);
			this.outboundStreams.add(stream);
			this.runtime.execute(stream::connect);
		}
	}

	/** See {@link io.membership.internal.runtime.Transport#sendOnLink}. */
	public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
		if (!this.closed) {
			this.outboundLinks.getOrOpen(this, new OutboundLinks.Peer(member, to)).send(transfer);
		}
	}

	/** Starts to connect, or reports to the listener that it cannot. */
	@Nullable Connection connect(InetSocketAddress to, Connection.Listener listener) {
		if (to.isUnresolved()) {
			listener.onClosed(new UnknownHostException(
					"cannot connect to " + Addresses.format(to) + ": the name is not resolved"));
			return null;
		}
		return this.dialer.connect(to, listener);
	}

	FrameBuffer newBuffer(FrameScanner scanner) {
		return new FrameBuffer(scanner, this.budget, this.options.maxFrameBytes());
	}

	/** Returns whether all streams have returned their permits and their memory. */
	public boolean isIdle() {
		return this.limits.isEmpty() && this.persistentLimits.isEmpty()
				&& this.budget.availableBytes() == this.options.inboundByteBudget();
	}

	/** Ends what this member has opened. The transport closes the inbound connections. */
	public void close() {
		this.closed = true;
		List.copyOf(this.outboundStreams).forEach(OutboundStream::abort);
		this.outboundLinks.close();
	}

}
