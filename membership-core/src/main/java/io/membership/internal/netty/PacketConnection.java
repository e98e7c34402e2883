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

	static final int MAX_WAITING_BYTES = 64 * 1024;

	/** Connect timeout; the next packet then retries. */
	private static final long CONNECT = TimeUnit.SECONDS.toNanos(5);

	/**
	 * How long packets fail fast after a failed connection attempt. Well below a probe
	 * timeout, so that a suspect can refute soon after an outage.
	 */
	private static final long REST = TimeUnit.MILLISECONDS.toNanos(200);

	/** A peer that closes a connection within this time has rejected this member. */
	private static final long REJECTION = TimeUnit.SECONDS.toNanos(1);

	/** Minimum time between two requests for an acknowledgment. */
	private static final long ACK_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	private static final long ACK_TIMEOUT = TimeUnit.SECONDS.toNanos(2);

	private static final long UNUSED = TimeUnit.MINUTES.toNanos(10);

	/** Maximum connection age, so that renewed certificates take effect. */
	private static final long LONGEST = TimeUnit.HOURS.toNanos(1);

	private final InetSocketAddress peer;

	private final InetSocketAddress bound;

	private final StreamContext streams;

	private final Consumer<PacketConnection> whenClosed;

	private final Deque<Waiting> waiting = new ArrayDeque<>();

	private final long opened;

	private long connected;

	private TimerQueue.Timer timer;

	private int waitingBytes;

	private long ackRequested;

	/** Runs while an acknowledgment is outstanding. */
	private TimerQueue.@Nullable Timer ackTimer;

	/** Whether the peer has ever acknowledged. Alertmanager never does. */
	private boolean acknowledged;

	private boolean used;

	private boolean ready;

	private boolean closed;

	private @Nullable IOException refusal;

	private @Nullable Channel channel;

	PacketConnection(InetSocketAddress peer, InetSocketAddress bound, StreamContext streams,
			Consumer<PacketConnection> whenClosed) {
		this.peer = peer;
		this.bound = bound;
		this.streams = streams;
		this.whenClosed = whenClosed;
		this.opened = streams.runtime().nanoTime();
		this.ackRequested = this.opened - ACK_INTERVAL;
		this.timer = streams.timers()
			.schedule(CONNECT, () -> close(new IOException("timed out connecting to " + Addresses.format(peer))));
	}

	InetSocketAddress peer() {
		return this.peer;
	}

	void connect(Connector connector) {
		ChannelFuture connected = connector.connectFrom(this.bound, this.peer, this);
		this.channel = connected.channel();
		ChannelFutureListener listener = this::connected;
		connected.addListener(listener);
	}

	private void connected(ChannelFuture future) {
		if (this.closed) {
			Connector.close(future.channel());
		}
		else if (!future.isSuccess()) {
			refused(Failures.connect(this.peer, future.cause()));
		}
		else {
			this.ready = true;
			this.connected = this.streams.runtime().nanoTime();
			this.timer.cancel();
			closeWhenUnused();
			writeWaiting(future.channel());
		}
	}

	/**
	 * Stays in place for a while, so that not every packet triggers a connection attempt.
	 */
	private void refused(IOException cause) {
		this.refusal = cause;
		failWaiting(cause);
		this.timer.cancel();
		this.timer = this.streams.timers().schedule(REST, () -> close(cause));
	}

	/** Sends a packet now or later. */
	void send(byte[] packet, @Nullable FailureCallback onFailure) {
		Waiting added = new Waiting(packet, onFailure);
		if (this.refusal != null) {
			fail(added, this.refusal);
			return;
		}
		this.used = true;
		this.waiting.add(added);
		this.waitingBytes += packet.length;
		while (this.waitingBytes > MAX_WAITING_BYTES && this.waiting.size() > 1) {
			fail(take(), new IOException("too many packets are queued for " + Addresses.format(this.peer)));
		}
		if (this.ready && this.channel != null) {
			writeWaiting(this.channel);
		}
	}

	private void writeWaiting(Channel connection) {
		boolean written = false;
		while (!this.waiting.isEmpty() && connection.isWritable()) {
			Waiting next = take();
			connection.write(PacketFrames.packet(this.bound, next.packet, requestAck())).addListener((result) -> {
				if (!result.isSuccess()) {
					fail(next, result.cause());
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
	private boolean requestAck() {
		long now = this.streams.runtime().nanoTime();
		if (this.ackTimer != null || now - this.ackRequested < ACK_INTERVAL) {
			return false;
		}
		this.ackRequested = now;
		this.ackTimer = this.streams.timers().schedule(ACK_TIMEOUT, () -> {
			if (this.acknowledged) {
				stalled();
			}
		});
		return true;
	}

	/** Closes the connection after a failed probe, unless acknowledgments monitor it. */
	void unanswered() {
		if (!this.acknowledged) {
			stalled();
		}
	}

	private void stalled() {
		if (this.ready) {
			close(new IOException("the connection to " + Addresses.format(this.peer) + " has stalled"));
			this.streams.boundary().dropped(TransportDrop.CONNECTION_STALLED, this.peer);
		}
	}

	private Waiting take() {
		Waiting first = this.waiting.remove();
		this.waitingBytes -= first.packet.length;
		return first;
	}

	private void closeWhenUnused() {
		if (!this.used || this.streams.runtime().nanoTime() - this.opened > LONGEST) {
			close(new IOException("the connection was idle or has reached its maximum age"));
			return;
		}
		this.used = false;
		this.timer = this.streams.timers().schedule(UNUSED, this::closeWhenUnused);
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		if (this.ready) {
			writeWaiting(context.channel());
		}
	}

	/** Peers send only acknowledgments on this connection. */
	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ReferenceCountUtil.release(message);
		this.acknowledged = true;
		if (this.ackTimer != null) {
			this.ackTimer.cancel();
			this.ackTimer = null;
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE && this.ready) {
			broken(Failures.ended(this.peer, "all packets were written"));
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (this.ready) {
			broken(Failures.ended(this.peer, "all packets were written"));
		}
	}

	/** Before the connection is ready, its future reports the failure. */
	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		if (this.ready) {
			broken(Failures.broken(this.peer, cause));
		}
	}

	/**
	 * The peer has closed the connection. If it did so immediately, it rejected this
	 * member: with TLS 1.3, a peer sees the certificate only after the connection is
	 * ready.
	 */
	private void broken(IOException cause) {
		if (this.streams.runtime().nanoTime() - this.connected > REJECTION) {
			close(cause);
			return;
		}
		this.ready = false;
		refused(cause);
		Connector.close(this.channel);
	}

	/** Closes the connection and fails the queued packets. Idempotent. */
	void close(IOException cause) {
		if (this.closed) {
			return;
		}
		this.closed = true;
		this.ready = false;
		this.timer.cancel();
		this.whenClosed.accept(this);
		failWaiting(cause);
		Connector.close(this.channel);
	}

	private void failWaiting(IOException cause) {
		while (!this.waiting.isEmpty()) {
			fail(take(), cause);
		}
	}

	/** Reports later on the loop, never inside the call to send. */
	private void fail(Waiting packet, Throwable cause) {
		if (packet.onFailure != null) {
			FailureCallback onFailure = packet.onFailure;
			this.streams.runtime().execute(() -> onFailure.failed(cause));
		}
	}

	private record Waiting(byte[] packet, @Nullable FailureCallback onFailure) {
	}

}
