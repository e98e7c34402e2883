package io.membership.simulation.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * Real sockets with a switchable partition: a member neither sends nor connects to the
 * other side.
 */
public final class PartitionableTransportFactory implements TransportFactory, AutoCloseable {

	private final NettyTransportFactory delegate = new NettyTransportFactory();

	private volatile Set<InetSocketAddress> separatedSide = Set.of();

	/** Separates addresses from all others. Replaces an earlier partition. */
	public void partition(Collection<InetSocketAddress> side) {
		this.separatedSide = Set.copyOf(side);
	}

	/** Returns whether there was a partition. */
	public boolean heal() {
		boolean separated = !this.separatedSide.isEmpty();
		this.separatedSide = Set.of();
		return separated;
	}

	public boolean isReachable(InetSocketAddress from, InetSocketAddress to) {
		Set<InetSocketAddress> side = this.separatedSide;
		return side.contains(from) == side.contains(to);
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		return new PartitionableTransport(this.delegate.bind(options));
	}

	@Override
	public void close() {
		this.delegate.close();
	}

	private final class PartitionableTransport implements Transport {

		private final Transport transport;

		private PartitionableTransport(Transport transport) {
			this.transport = transport;
		}

		@Override
		public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
			if (isReachable(boundAddress(), to)) {
				this.transport.sendPacket(to, packet, onFailure);
			}
		}

		@Override
		public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
			if (isReachable(boundAddress(), to)) {
				this.transport.sendFrame(to, frame, timeout, callback);
			}
			else {
				failAsUnreachable(to, callback::failed);
			}
		}

		@Override
		public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
			if (isReachable(boundAddress(), to)) {
				this.transport.exchange(to, request, timeout, callback);
			}
			else {
				failAsUnreachable(to, callback::failed);
			}
		}

		private void failAsUnreachable(InetSocketAddress to, FailureCallback callback) {
			runtime().execute(() -> callback
				.failed(new NoRouteToHostException("The test's network partition blocks connections to " + to)));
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
		public HostNetwork hostNetwork() {
			return this.transport.hostNetwork();
		}

		@Override
		public void start(TransportHandler handler) {
			this.transport.start(handler);
		}

		@Override
		public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
			if (isReachable(boundAddress(), to)) {
				this.transport.sendOnLink(member, to, transfer);
			}
			else {
				failAsUnreachable(to, transfer);
			}
		}

		@Override
		public CompletionStage<Void> close() {
			return this.transport.close();
		}

	}

}
