package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.List;

import io.membership.internal.runtime.DropReason;

/** Records what a packet holds. */
final class Received implements PacketCodec.PacketSink {

	final List<Message> messages = new ArrayList<>();

	final List<DropReason> dropped = new ArrayList<>();

	static Received of(CodecSettings settings, byte[] packet) {
		return of(new PacketCodec(settings), packet);
	}

	static Received of(PacketCodec codec, byte[] packet) {
		Received received = new Received();
		codec.decode(packet, received);
		return received;
	}

	@Override
	public void onMessage(Message message) {
		this.messages.add(message);
	}

	@Override
	public void onDropped(DropReason reason) {
		this.dropped.add(reason);
	}

}
