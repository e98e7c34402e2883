package io.membership.testing.agents;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.StreamCodec;
import org.jspecify.annotations.Nullable;

/**
 * Passes all packets and streams of a member through the {@link AgentFilter}. A frame
 * that cannot be decoded passes unchanged, so that its receiver rejects it as usual.
 */
final class AgentTransport implements Transport {

	private final Transport delegate;

	private final String name;

	private final PacketCodec packets;

	private final StreamCodec streams;

	AgentTransport(Transport delegate, MemberlistConfig config) {
		CodecSettings settings = new CodecSettings(config.label(), false, config.encryption().keyring(), true, true,
				false, config.versions().gossip(), CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES,
				CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES);
		this.delegate = delegate;
		this.name = config.name();
		this.packets = new PacketCodec(settings);
		this.streams = new StreamCodec(settings);
	}

	@Override
	public NodeRuntime runtime() {
		return this.delegate.runtime();
	}

	@Override
	public InetSocketAddress boundAddress() {
		return this.delegate.boundAddress();
	}

	@Override
	public void start(TransportHandler handler) {
		this.delegate.start(new FilteringHandler(handler));
	}

	@Override
	public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		filterPacket(AgentFilter.OUTBOUND, packet).forEach((each) -> this.delegate.sendPacket(to, each, onFailure));
	}

	@Override
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		this.delegate.sendFrame(to, Objects.requireNonNull(filterRequest(AgentFilter.OUTBOUND, frame)), timeout,
				callback);
	}

	@Override
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		byte[] filtered = Objects.requireNonNull(filterRequest(AgentFilter.OUTBOUND, request));
		this.delegate.exchange(to, filtered, timeout, new ExchangeCallback() {

			@Override
			public boolean onConnected() {
				return callback.onConnected();
			}

			@Override
			public void completed(byte[] reply) {
				callback.completed(filterReply(AgentFilter.INBOUND, reply));
			}

			@Override
			public void failed(Throwable cause) {
				callback.failed(cause);
			}

		});
	}

	@Override
	public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
		throw new IllegalStateException("An agent never learns that a member accepts links");
	}

	@Override
	public CompletionStage<Void> close() {
		return this.delegate.close();
	}

	private List<byte[]> filterPacket(AgentFilter filter, byte[] packet) {
		List<byte[]> parts = new ArrayList<>();
		this.packets.decode(packet, new PacketCodec.PacketSink() {

			@Override
			public void onMessage(Message message) {
				Message filtered = filter.apply(message, AgentTransport.this.name);
				if (filtered != null) {
					parts.add(MessageCodec.encode(filtered));
				}
			}

			@Override
			public void onDropped(DropReason reason) {
				// The member would have dropped this part too.
			}

		});
		return this.packets.encode(parts, false);
	}

	private byte @Nullable [] filterRequest(AgentFilter filter, byte[] frame) {
		try {
			Message filtered = filter.apply(this.streams.decodeRequest(frame), this.name);
			return (filtered != null) ? this.streams.encodeRequest(filtered) : null;
		}
		catch (WireException ex) {
			return frame;
		}
	}

	private byte[] filterReply(AgentFilter filter, byte[] frame) {
		try {
			return this.streams
				.encodeReply(Objects.requireNonNull(filter.apply(this.streams.decodeReply(frame), this.name)));
		}
		catch (WireException ex) {
			return frame;
		}
	}

	private final class FilteringHandler implements TransportHandler {

		private final TransportHandler member;

		FilteringHandler(TransportHandler member) {
			this.member = member;
		}

		@Override
		public void onPacket(InetSocketAddress from, byte[] packet) {
			filterPacket(AgentFilter.INBOUND, packet).forEach((each) -> this.member.onPacket(from, each));
		}

		@Override
		public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
			byte[] filtered = filterRequest(AgentFilter.INBOUND, frame);
			if (filtered == null) {
				reply.close();
				return;
			}
			this.member.onFrame(from, filtered, new FrameReply() {

				@Override
				public void send(byte[] response) {
					reply.send(filterReply(AgentFilter.OUTBOUND, response));
				}

				@Override
				public void close() {
					reply.close();
				}

			});
		}

		@Override
		public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
			this.member.onDropped(reason, from);
		}

		@Override
		public boolean isEstablished() {
			return this.member.isEstablished();
		}

		@Override
		public int application() {
			return this.member.application();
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
