package io.membership.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.Keyring;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.Simulation;

/**
 * Records the messages in the unencrypted packets that a simulation sends from now on.
 */
public final class SentMessages implements PacketCodec.PacketSink {

	private final List<Message> messages = new ArrayList<>();

	public SentMessages(Simulation simulation) {
		PacketCodec codec = new PacketCodec(new CodecSettings("", false, Keyring.empty(), true, true, false, 2,
				CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES,
				CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES));
		simulation.network().observe((from, to, packet, outcome) -> codec.decode(packet.clone(), this));
	}

	public <T extends Message> Stream<T> ofType(Class<T> type) {
		return this.messages.stream().filter(type::isInstance).map(type::cast);
	}

	public Stream<SerfMessage> serfMessages() {
		return ofType(Message.User.class).map((message) -> {
			try {
				return SerfCodec.decode(message.payload());
			}
			catch (WireException ex) {
				throw new AssertionError(ex);
			}
		});
	}

	@Override
	public void onMessage(Message message) {
		this.messages.add(message);
	}

	@Override
	public void onDropped(DropReason reason) {
		throw new AssertionError(reason);
	}

}
