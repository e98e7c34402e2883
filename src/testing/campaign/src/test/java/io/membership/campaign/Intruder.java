package io.membership.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.Keyring;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.StreamCodec;
import io.membership.simulation.PacketOutcome;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/**
 * A hostile node. It knows the label of the cluster, but not its keys, and lies about
 * members, repeats what it has overheard, or sends garbage.
 */
final class Intruder implements TransportHandler {

	/** One in this many lies goes by TCP, where it is a whole state. */
	private static final int EXCHANGES = 8;

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final int OVERHEARD = 200;

	private final ActiveFault fault;

	private final ForgedTraffic lies;

	private final Transport transport;

	private final PacketCodec packets;

	private final StreamCodec streams;

	private final List<byte[]> overheard = new ArrayList<>();

	private Intruder(ActiveFault fault) {
		this.fault = fault;
		this.lies = new ForgedTraffic(fault.cluster, fault.random);
		CodecSettings settings = new CodecSettings(fault.cluster.scenario.settings().label(), false, Keyring.empty(),
				true, true, false, 2, CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES,
				CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES);
		this.packets = new PacketCodec(settings);
		this.streams = new StreamCodec(settings);
		InetSocketAddress address = fault.cluster.simulation.nextAddress();
		try {
			this.transport = InternalSimulation.of(fault.cluster.simulation)
				.transportFactory()
				.bind(TransportOptions.of(address, TIMEOUT));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.transport.start(this);
		fault.disturbAll();
		fault.cluster.hostile();
		fault.undo(() -> fault.cluster.simulation.node(address).crash());
	}

	static void poison(ActiveFault fault) {
		Intruder intruder = new Intruder(fault);
		fault.repeat(fault.millis(20, 2000), intruder::lie);
	}

	static void replay(ActiveFault fault) {
		Intruder intruder = new Intruder(fault);
		fault.network().observe(intruder::overhear);
		fault.undo(() -> fault.network().observe(null));
		fault.repeat(fault.millis(20, 1000), () -> {
			if (!intruder.overheard.isEmpty()) {
				intruder.send(fault.cluster.any(),
						intruder.overheard.get(fault.random.nextInt(intruder.overheard.size())));
			}
		});
	}

	static void flood(ActiveFault fault) {
		Intruder intruder = new Intruder(fault);
		fault.repeat(fault.millis(2, 20), () -> {
			byte[] garbage = new byte[fault.random.nextInt(1, 1400)];
			fault.random.nextBytes(garbage);
			if (garbage.length % 2 == 0) {
				// Only a packet that starts with an encryption version reaches the
				// cipher.
				garbage[0] = 1;
			}
			intruder.send(fault.victim, garbage);
		});
	}

	private void send(Node to, byte[] packet) {
		InetSocketAddress address = to.address();
		this.transport.runtime().execute(() -> this.transport.sendPacket(address, packet, null));
	}

	private void overhear(InetSocketAddress from, InetSocketAddress to, byte[] packet, PacketOutcome outcome) {
		if (this.overheard.size() < OVERHEARD) {
			this.overheard.add(packet);
		}
		else {
			this.overheard.set((int) (this.fault.cluster.now() / 1000 % OVERHEARD), packet);
		}
	}

	private void lie() {
		if (this.fault.random.nextInt(EXCHANGES) == 0) {
			exchange(this.fault.cluster.any(), this.streams.encodeRequest(this.lies.exchange()));
		}
		else {
			this.packets.encode(List.of(MessageCodec.encode(this.lies.next())), false)
				.forEach((packet) -> send(this.fault.cluster.any(), packet));
		}
	}

	private void exchange(Node with, byte[] frame) {
		InetSocketAddress address = with.address();
		this.transport.runtime()
			.execute(() -> this.transport.exchange(address, frame, TIMEOUT, new Transport.ExchangeCallback() {

				@Override
				public void completed(byte[] reply) {
					// has been heard
				}

				@Override
				public void failed(Throwable cause) {
					// has been refused
				}

			}));
	}

	@Override
	public void onPacket(InetSocketAddress from, byte[] packet) {
		// answers nothing
	}

	@Override
	public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
		reply.close();
	}

	@Override
	public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
		// expects nothing
	}

	@Override
	public FrameScanner requestScanner() {
		return this.streams.requestScanner();
	}

	@Override
	public FrameScanner replyScanner() {
		return this.streams.replyScanner();
	}

}
