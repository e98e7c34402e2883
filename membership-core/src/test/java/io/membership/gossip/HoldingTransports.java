package io.membership.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Transports that can hold back all that a member sends and receives, while its timers go
 * on: the anomaly of Lifeguard's experiment. What was held back follows later, in order.
 */
public final class HoldingTransports implements TransportFactory {

	private final TransportFactory real;

	private final Map<InetSocketAddress, HoldingTransport> transports = new HashMap<>();

	public HoldingTransports(TransportFactory real) {
		this.real = real;
	}

	public void hold(InetSocketAddress member) {
		this.transports.get(member).holding = true;
	}

	public void release(InetSocketAddress member) {
		HoldingTransport transport = this.transports.get(member);
		transport.runtime().execute(transport::release);
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		HoldingTransport transport = new HoldingTransport(this.real.bind(options));
		this.transports.put(transport.boundAddress(), transport);
		return transport;
	}

	private static final class HoldingTransport implements Transport {

		private final Transport transport;

		private final Queue<Runnable> held = new ArrayDeque<>();

		private boolean holding;

		HoldingTransport(Transport transport) {
			this.transport = transport;
		}

		private void pass(Runnable action) {
			if (this.holding) {
				this.held.add(action);
			}
			else {
				action.run();
			}
		}

		private void release() {
			this.holding = false;
			while (!this.held.isEmpty() && !this.holding) {
				this.held.remove().run();
			}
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
			this.transport.start(new TransportHandler() {

				@Override
				public void onPacket(InetSocketAddress from, byte[] packet) {
					pass(() -> handler.onPacket(from, packet));
				}

				@Override
				public boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
					return handler.onLinkGreeting(from, packet, challenge);
				}

				@Override
				public boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
					pass(() -> handler.onLinkPacket(from, packet));
					return true;
				}

				@Override
				public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
					pass(() -> handler.onFrame(from, frame, reply));
				}

				@Override
				public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
					handler.onDropped(reason, from);
				}

				@Override
				public FrameScanner requestScanner() {
					return handler.requestScanner();
				}

				@Override
				public FrameScanner replyScanner() {
					return handler.replyScanner();
				}

			});
		}

		@Override
		public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
			pass(() -> this.transport.sendPacket(to, packet, onFailure));
		}

		@Override
		public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
			pass(() -> this.transport.sendFrame(to, frame, timeout, callback));
		}

		@Override
		public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
			pass(() -> this.transport.exchange(to, request, timeout, callback));
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
			pass(() -> this.transport.sendOnLink(member, to, transfer));
		}

		@Override
		public CompletionStage<Void> close() {
			return this.transport.close();
		}

	}

}
