package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.internal.runtime.Transport.FailureCallback;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.stream.ByteBudget;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * A connection that carries packets to one peer. Packets that the peer does not accept in
 * time are queued; on overflow the oldest are dropped, since newer ones are more useful.
 * <p>
 * TCP retransmits for many minutes on a connection that a firewall has forgotten. So one
 * packet a second at most requests an acknowledgment, and the connection is closed if a
 * peer that has acknowledged before stops doing so. The next packet opens a new one.
 */
final class PacketConnection extends ChannelInboundHandlerAdapter {

	static final int MAX_QUEUED_BYTES = 64 * 1024;

	/** The objects around an unsent packet, here or in Netty's queue. */
	static final int PACKET_OVERHEAD_BYTES = 400;

	/** Connect timeout; the next packet then retries. */
	private static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

	/**
	 * How long packets fail fast after a failed connection attempt. Well below a probe
	 * timeout, so that a suspect can refute soon after an outage.
	 */
	private static final long RECONNECT_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/**
	 * A peer that closes a connection within this time is assumed to have rejected this
	 * member.
	 */
	private static final long EARLY_DISCONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** Minimum time between two requests for an acknowledgment. */
	private static final long ACK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long ACK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

	private static final long IDLE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(10);

	/** Maximum connection age, so that renewed certificates take effect. */
	private static final long MAX_AGE_NANOS = TimeUnit.HOURS.toNanos(1);

	private final InetSocketAddress peer;

	private final InetSocketAddress boundAddress;

	private final StreamContext streamContext;

	private final ByteBudget sendBudget;

	private final Consumer<PacketConnection> closeListener;

	private final Deque<QueuedPacket> queuedPackets = new ArrayDeque<>();

	private final long openedAtNanos;

	private long connectedAtNanos;

	private TimerQueue.Timer closeTimer;

	private int queuedBytes;

	/** Includes those in Netty's queue. */
	private int unsentPackets;

	private long ackRequestedAtNanos;

	/** Runs while an acknowledgment is outstanding. */
	private TimerQueue.@Nullable Timer ackTimer;

	/** Whether the peer has ever acknowledged. Alertmanager never does. */
	private boolean peerSendsAcks;

	private boolean usedSinceIdleCheck;

	private boolean ready;

	private boolean closed;

	private @Nullable IOException connectFailure;

	private @Nullable Channel channel;

	PacketConnection(InetSocketAddress peer, InetSocketAddress boundAddress, StreamContext streamContext,
			ByteBudget sendBudget, Consumer<PacketConnection> closeListener) {
		this.peer = peer;
		this.boundAddress = boundAddress;
		this.streamContext = streamContext;
		this.sendBudget = sendBudget;
		this.closeListener = closeListener;
		this.openedAtNanos = streamContext.runtime().nanoTime();
		this.ackRequestedAtNanos = this.openedAtNanos - ACK_INTERVAL_NANOS;
		this.closeTimer = streamContext.timers()
			.schedule(CONNECT_TIMEOUT_NANOS,
					() -> close(new IOException("timed out connecting to " + Addresses.format(peer))));
	}

	InetSocketAddress peer() {
		return this.peer;
	}

	void connect(Connector connector) {
		ChannelFuture connected = connector.connectFrom(this.boundAddress, this.peer, this);
		this.channel = connected.channel();
		ChannelFutureListener listener = this::onConnectResult;
		connected.addListener(listener);
	}

	private void onConnectResult(ChannelFuture future) {
		if (this.closed) {
			Connector.close(future.channel());
		}
		else if (!future.isSuccess()) {
			onConnectFailure(Failures.connectFailed(this.peer, future.cause()));
		}
		else {
			this.ready = true;
			this.connectedAtNanos = this.streamContext.runtime().nanoTime();
			this.closeTimer.cancel();
			closeWhenIdleOrExpired();
			writeQueuedPackets(future.channel());
		}
	}

	/**
	 * Fails the queued packets, and delays closing this instance for the backoff period.
	 * Otherwise, every packet would trigger a new connection attempt.
	 */
	private void onConnectFailure(IOException cause) {
		this.connectFailure = cause;
		failQueuedPackets(cause);
		this.closeTimer.cancel();
		this.closeTimer = this.streamContext.timers().schedule(RECONNECT_BACKOFF_NANOS, () -> close(cause));
	}

	/** Queues a packet, and writes it as soon as the connection is ready and writable. */
	void send(byte[] packet, @Nullable FailureCallback onFailure) {
		int size = packet.length + PACKET_OVERHEAD_BYTES;
		QueuedPacket added = new QueuedPacket(packet, onFailure, this.sendBudget.tryReserve(size) ? size : 0);
		this.unsentPackets++;
		if (this.connectFailure != null) {
			failPacket(added, this.connectFailure);
			return;
		}
		// One packet at a time needs no budget, so peers that do not read cannot cut this
		// member off from the others.
		if (added.reservedBytes == 0 && this.unsentPackets > 1) {
			this.streamContext.boundary().reportDrop(TransportDrop.BYTE_BUDGET, this.peer);
			failPacket(added, new IOException("the memory budget for unsent packets is exhausted"));
			return;
		}
		this.usedSinceIdleCheck = true;
		this.queuedPackets.add(added);
		this.queuedBytes += packet.length;
		while (this.queuedBytes > MAX_QUEUED_BYTES && this.queuedPackets.size() > 1) {
			failPacket(dequeuePacket(),
					new IOException("too many packets are queued for " + Addresses.format(this.peer)));
		}
		if (this.ready && this.channel != null) {
			writeQueuedPackets(this.channel);
		}
	}

	private void writeQueuedPackets(Channel connection) {
		boolean written = false;
		while (!this.queuedPackets.isEmpty() && connection.isWritable()) {
			QueuedPacket next = dequeuePacket();
			connection.write(PacketFrames.encodePacket(this.boundAddress, next.packet, requestAckIfDue()))
				.addListener((result) -> {
					if (result.isSuccess()) {
						releasePacket(next);
					}
					else {
						failPacket(next, result.cause());
					}
				});
			written = true;
		}
		if (written) {
			connection.flush();
		}
	}

	/**
	 * Returns whether the next packet requests an acknowledgment, and starts the timer if
	 * so.
	 */
	private boolean requestAckIfDue() {
		long now = this.streamContext.runtime().nanoTime();
		if (this.ackTimer != null || now - this.ackRequestedAtNanos < ACK_INTERVAL_NANOS) {
			return false;
		}
		this.ackRequestedAtNanos = now;
		this.ackTimer = this.streamContext.timers().schedule(ACK_TIMEOUT_NANOS, () -> {
			if (this.peerSendsAcks) {
				closeAsStalled();
			}
		});
		return true;
	}

	/** Closes the connection after a failed probe, unless acknowledgments monitor it. */
	void onProbeFailed() {
		if (!this.peerSendsAcks) {
			closeAsStalled();
		}
	}

	private void closeAsStalled() {
		if (this.ready) {
			close(new IOException("the connection to " + Addresses.format(this.peer) + " has stalled"));
			this.streamContext.boundary().reportDrop(TransportDrop.CONNECTION_STALLED, this.peer);
		}
	}

	private QueuedPacket dequeuePacket() {
		QueuedPacket first = this.queuedPackets.remove();
		this.queuedBytes -= first.packet.length;
		return first;
	}

	private void closeWhenIdleOrExpired() {
		if (!this.usedSinceIdleCheck || this.streamContext.runtime().nanoTime() - this.openedAtNanos > MAX_AGE_NANOS) {
			close(new IOException("the connection was idle or has reached its maximum age"));
			return;
		}
		this.usedSinceIdleCheck = false;
		this.closeTimer = this.streamContext.timers().schedule(IDLE_TIMEOUT_NANOS, this::closeWhenIdleOrExpired);
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		if (this.ready) {
			writeQueuedPackets(context.channel());
		}
	}

	/** Peers send only acknowledgments on this connection. */
	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ReferenceCountUtil.release(message);
		this.peerSendsAcks = true;
		if (this.ackTimer != null) {
			this.ackTimer.cancel();
			this.ackTimer = null;
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE && this.ready) {
			onConnectionLost(Failures.closedByPeer(this.peer, "all packets were written"));
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (this.ready) {
			onConnectionLost(Failures.closedByPeer(this.peer, "all packets were written"));
		}
	}

	/** Before the connection is ready, its future reports the failure. */
	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		if (this.ready) {
			onConnectionLost(Failures.connectionBroken(this.peer, cause));
		}
	}

	/**
	 * The peer has closed the connection. If it did so immediately, it probably rejected
	 * this member: with TLS 1.3, a peer sees the certificate only after the connection is
	 * ready.
	 */
	private void onConnectionLost(IOException cause) {
		if (this.streamContext.runtime().nanoTime() - this.connectedAtNanos > EARLY_DISCONNECT_NANOS) {
			close(cause);
			return;
		}
		this.ready = false;
		onConnectFailure(cause);
		Connector.close(this.channel);
	}

	/** Closes the connection and fails the queued packets. Idempotent. */
	void close(IOException cause) {
		if (this.closed) {
			return;
		}
		this.closed = true;
		this.ready = false;
		this.closeTimer.cancel();
		this.closeListener.accept(this);
		failQueuedPackets(cause);
		Connector.close(this.channel);
	}

	private void failQueuedPackets(IOException cause) {
		while (!this.queuedPackets.isEmpty()) {
			failPacket(dequeuePacket(), cause);
		}
	}

	/** Reports a failure in a separate task, never inside the call to {@link #send}. */
	private void failPacket(QueuedPacket packet, Throwable cause) {
		releasePacket(packet);
		if (packet.onFailure != null) {
			FailureCallback onFailure = packet.onFailure;
			this.streamContext.runtime().execute(() -> onFailure.failed(cause));
		}
	}

	private void releasePacket(QueuedPacket packet) {
		this.unsentPackets--;
		this.sendBudget.release(packet.reservedBytes);
	}

	private record QueuedPacket(byte[] packet, @Nullable FailureCallback onFailure, int reservedBytes) {
	}

}
