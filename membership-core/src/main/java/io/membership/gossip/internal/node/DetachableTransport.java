package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import org.jspecify.annotations.Nullable;

/**
 * A transport that can be detached from the network without closing its sockets. To the
 * member this looks like a partition, from which it recovers as from any other. Confined
 * to the event loop, except for {@link #close()}.
 */
final class DetachableTransport implements Transport {

	private final Transport network;

	private boolean nameLost;

	private boolean addressLost;

	DetachableTransport(Transport network) {
		this.network = network;
	}

	/** Returns the underlying transport, which is always attached. */
	Transport network() {
		return this.network;
	}

	/** Stops or resumes all traffic in both directions. */
	void detach(boolean detach) {
		this.nameLost = detach;
	}

	/**
	 * Detaches the member while it cannot receive, because its refutations would make it
	 * flap.
	 */
	void addressLost(boolean lost) {
		this.addressLost = lost;
	}

	boolean isDetached() {
		return this.nameLost || this.addressLost;
	}

	@Override
	public NodeRuntime runtime() {
		return this.network.runtime();
	}

	@Override
	public InetSocketAddress boundAddress() {
		return this.network.boundAddress();
	}

	@Override
	public HostNetwork hostNetwork() {
		return this.network.hostNetwork();
	}

	@Override
	public void start(TransportHandler handler) {
		this.network.start(new Handler(handler));
	}

	@Override
	public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		if (!isDetached()) {
			this.network.sendPacket(to, packet, onFailure);
		}
	}

	@Override
	public void reconnect(InetSocketAddress peer) {
		this.network.reconnect(peer);
	}

	@Override
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		if (isDetached()) {
			refuse(callback);
		}
		else {
			this.network.sendFrame(to, frame, timeout, callback);
		}
	}

	@Override
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		if (isDetached()) {
			refuse(callback);
		}
		else {
			this.network.exchange(to, request, timeout, callback);
		}
	}

	@Override
	public CompletionStage<Void> close() {
		return this.network.close();
	}

	private void refuse(ExchangeCallback callback) {
		runtime().execute(() -> callback.failed(new IOException(
				"This member has withdrawn from the cluster after a name conflict or the loss of its address")));
	}

	/** Drops inbound traffic while the member is detached. */
	private final class Handler implements TransportHandler {

		private final TransportHandler member;

		Handler(TransportHandler member) {
			this.member = member;
		}

		@Override
		public void packet(InetSocketAddress from, byte[] packet) {
			if (!isDetached()) {
				this.member.packet(from, packet);
			}
		}

		@Override
		public void frame(InetSocketAddress from, byte[] frame, FrameReply reply) {
			if (isDetached()) {
				reply.close();
			}
			else {
				this.member.frame(from, frame, reply);
			}
		}

		@Override
		public void dropped(DropReason reason, @Nullable InetSocketAddress from) {
			this.member.dropped(reason, from);
		}

		@Override
		public FrameScanner requestScanner() {
			return this.member.requestScanner();
		}

		@Override
		public FrameScanner replyScanner() {
			return this.member.replyScanner();
		}

	}

}
