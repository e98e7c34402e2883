package io.membership.interop;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Real sockets between which packets are lost, both ways, while streams go through: what
 * a firewall does that knows only TCP. They can also be cut off from everything.
 */
final class LossyTransports implements TransportFactory {

	private final TransportFactory real;

	private final Set<InetSocketAddress> cut = ConcurrentHashMap.newKeySet();

	private volatile boolean partitioned;

	private final AtomicInteger lostInbound = new AtomicInteger();

	LossyTransports(TransportFactory real) {
		this.real = real;
	}

	/**
	 * From now on packets to and from an address are lost.
	 * @param address the other side
	 */
	void losePackets(InetSocketAddress address) {
		this.cut.add(address);
	}

	/** Cuts all sockets off from everything, streams included, or connects them again. */
	void partition(boolean cutOff) {
		this.partitioned = cutOff;
	}

	private boolean loses(InetSocketAddress other) {
		return this.partitioned || this.cut.contains(other);
	}

	/**
	 * How many packets have been lost on their way to us.
	 * @return the count
	 */
	int lostInbound() {
		return this.lostInbound.get();
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		return new LossyTransport(this.real.bind(options));
	}

	private final class LossyTransport implements Transport {

		private final Transport transport;

		LossyTransport(Transport transport) {
			this.transport = transport;
		}

		@Override
		public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
			if (!loses(to)) {
				this.transport.sendPacket(to, packet, onFailure);
			}
		}

		@Override
		public void start(TransportHandler handler) {
			this.transport.start(new LossyHandler(handler));
		}

		@Override
		public NodeRuntime runtime() {
			return this.transport.runtime();
		}

		@Override
		public InetSocketAddress boundAddress() {
			return this.transport.boundAddress();
		}

		@Override
		public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
			if (reaches(callback::failed)) {
				this.transport.sendFrame(to, frame, timeout, callback);
			}
		}

		@Override
		public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
			if (reaches(callback::failed)) {
				this.transport.exchange(to, request, timeout, callback);
			}
		}

		private boolean reaches(FailureCallback callback) {
			boolean reaches = !LossyTransports.this.partitioned;
			if (!reaches) {
				runtime().execute(() -> callback.failed(new NoRouteToHostException("partition")));
			}
			return reaches;
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
			if (reaches(transfer)) {
				this.transport.sendOnLink(member, to, transfer);
			}
		}

		@Override
		public CompletionStage<Void> close() {
			return this.transport.close();
		}

	}

	private final class LossyHandler implements TransportHandler {

		private final TransportHandler handler;

		LossyHandler(TransportHandler handler) {
			this.handler = handler;
		}

		@Override
		public void onPacket(InetSocketAddress from, byte[] packet) {
			if (loses(from)) {
				LossyTransports.this.lostInbound.incrementAndGet();
			}
			else {
				this.handler.onPacket(from, packet);
			}
		}

		@Override
		public boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
			return !LossyTransports.this.partitioned && this.handler.onLinkGreeting(from, packet, challenge);
		}

		@Override
		public boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
			return !LossyTransports.this.partitioned && this.handler.onLinkPacket(from, packet);
		}

		@Override
		public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
			if (LossyTransports.this.partitioned) {
				reply.close();
			}
			else {
				this.handler.onFrame(from, frame, reply);
			}
		}

		@Override
		public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
			this.handler.onDropped(reason, from);
		}

		@Override
		public boolean isEstablished() {
			return this.handler.isEstablished();
		}

		@Override
		public int application() {
			return this.handler.application();
		}

		@Override
		public FrameScanner requestScanner() {
			return this.handler.requestScanner();
		}

		@Override
		public FrameScanner replyScanner() {
			return this.handler.replyScanner();
		}

	}

}
