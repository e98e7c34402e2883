package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Counts the traffic of the members: packets when they are passed to the transport, and
 * streams in both directions at the connecting side, so that each exchange counts once. A
 * request or a reply counts as one segment, because loopback's segments are that large.
 * So does a packet on a link, whose greeting and acknowledgments are not counted.
 */
public final class CountingTransports implements TransportFactory {

	private final TransportFactory transports;

	private final LongAdder packets = new LongAdder();

	private final LongAdder packetBytes = new LongAdder();

	private final LongAdder segments = new LongAdder();

	private final LongAdder segmentBytes = new LongAdder();

	public CountingTransports(TransportFactory transports) {
		this.transports = transports;
	}

	public Traffic traffic() {
		return new Traffic(this.packets.sum(), this.packetBytes.sum(), this.segments.sum(), this.segmentBytes.sum());
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		return new CountingTransport(this.transports.bind(options));
	}

	private final class CountingTransport implements Transport {

		private final Transport transport;

		private CountingTransport(Transport transport) {
			this.transport = transport;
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
		public void start(TransportHandler handler) {
			this.transport.start(handler);
		}

		@Override
		public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
			CountingTransports.this.packets.increment();
			CountingTransports.this.packetBytes.add(packet.length);
			this.transport.sendPacket(to, packet, onFailure);
		}

		@Override
		public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
			count(frame);
			this.transport.sendFrame(to, frame, timeout, callback);
		}

		@Override
		public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
			count(request);
			this.transport.exchange(to, request, timeout, new ExchangeCallback() {
				@Override
				public boolean onConnected() {
					return callback.onConnected();
				}

				@Override
				public boolean keepOpen(Runnable close) {
					return callback.keepOpen(close);
				}

				@Override
				public void onClosed(boolean reset) {
					callback.onClosed(reset);
				}

				@Override
				public void completed(byte[] reply) {
					count(reply);
					callback.completed(reply);
				}

				@Override
				public void failed(Throwable cause) {
					callback.failed(cause);
				}
			});
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
			this.transport.sendOnLink(member, to, new LinkTransfer() {
				@Override
				public byte[] greeting(byte[] challenge) {
					return transfer.greeting(challenge);
				}

				@Override
				public byte @Nullable [] packet() {
					byte[] packet = transfer.packet();
					if (packet != null) {
						count(packet);
					}
					return packet;
				}

				@Override
				public void acknowledged() {
					transfer.acknowledged();
				}

				@Override
				public void failed(Throwable cause) {
					transfer.failed(cause);
				}
			});
		}

		@Override
		public CompletionStage<Void> close() {
			return this.transport.close();
		}

		private void count(byte[] frame) {
			CountingTransports.this.segments.increment();
			CountingTransports.this.segmentBytes.add(frame.length);
		}

	}

}
