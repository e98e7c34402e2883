package io.membership.internal.runtime.stream;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.ArrayList;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import org.jspecify.annotations.Nullable;

/**
 * A link that a peer has opened. This end answers {@link #MARKER} with a random
 * challenge. Each frame is then a four-byte little-endian length and a packet. This end
 * acknowledges with single bytes: the number of frames that it has handled since the last
 * one, which is zero while a frame is arriving.
 * <p>
 * The first packet is a short greeting that must answer the challenge, so a recording
 * opens no link. Until the handler has accepted it, the connection has the permit and the
 * deadline of a stream. Only bytes that have arrived count against a budget, and any
 * packet that the handler refuses ends the link.
 */
final class InboundLink implements Connection.Listener {

	/** The first byte of a link, which no memberlist message has as its type. */
	static final byte MARKER = (byte) 245;

	static final int CHALLENGE_BYTES = 16;

	static final int MAX_GREETING_BYTES = 512;

	/** Twice the supported size of a cluster. Beyond it, the idlest link is closed. */
	static final int MAX_LINKS = 4096;

	/** The objects around a part of a packet. */
	private static final int PART_OVERHEAD_BYTES = 24;

	private static final int MAX_FRAMES_PER_ACK = 255;

	private static final SecureRandom RANDOM = new SecureRandom();

	private final byte[] challenge = new byte[CHALLENGE_BYTES];

	private final ByteBuffer header = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);

	/** What has arrived of the current packet. */
	private final ArrayList<byte[]> parts = new ArrayList<>();

	private final StreamEngine engine;

	private final Connection connection;

	private final InetSocketAddress from;

	private final Permit permit;

	private final Deadline deadline;

	private int receivedBytes;

	private long reservedBytes;

	private int unacknowledgedFrames;

	/** At most one acknowledgment is queued for a peer that does not read. */
	private boolean ackPending;

	private boolean admitted;

	private boolean ended;

	InboundLink(StreamEngine engine, Connection connection, InetSocketAddress from, Permit permit, long timeoutNanos) {
		this.engine = engine;
		this.connection = connection;
		this.from = from;
		this.permit = permit;
		this.deadline = new Deadline(engine.runtime, this::onTimeout);
		this.deadline.expireAfter(timeoutNanos);
	}

	void sendChallenge() {
		RANDOM.nextBytes(this.challenge);
		this.connection.write(this.challenge, () -> {
		});
		this.connection.flush();
	}

	@Override
	public void onData(ByteBuffer data) {
		try {
			while (data.hasRemaining() && !this.ended) {
				if (this.header.hasRemaining()) {
					readHeader(data);
				}
				else {
					readPacket(data);
				}
			}
		}
		catch (Throwable ex) {
			abort();
			this.engine.errors.onDecodingException(ex);
		}
		if (this.admitted && !this.ended) {
			this.engine.inboundLinks.remove(this);
			this.engine.inboundLinks.add(this);
			scheduleAck();
		}
	}

	private void readHeader(ByteBuffer data) {
		if (this.admitted && this.header.position() == 0) {
			this.deadline.expireAfter(this.engine.options.streamTimeout().toNanos());
		}
		if (this.header.put(data.get()).hasRemaining()) {
			return;
		}
		int length = this.header.getInt(0);
		if (length == 0) {
			drop(TransportDrop.MALFORMED);
		}
		else if (length < 0 || length > (this.admitted ? this.engine.options.maxFrameBytes() : MAX_GREETING_BYTES)) {
			drop(TransportDrop.TOO_LARGE);
		}
	}

	private void readPacket(ByteBuffer data) {
		int length = this.header.getInt(0);
		if (this.receivedBytes + data.remaining() < length) {
			keepPart(data);
			return;
		}
		if (this.engine.overloaded.getAsBoolean()) {
			drop(TransportDrop.BYTE_BUDGET);
			return;
		}
		ByteBuffer packet = ByteBuffer.allocate(length);
		this.parts.forEach(packet::put);
		data.get(packet.array(), packet.position(), packet.remaining());
		releaseParts();
		this.header.clear();
		TransportHandler handler = this.engine.handler();
		boolean accepted = this.admitted ? handler.onLinkPacket(this.from, packet.array())
				: handler.onLinkGreeting(this.from, packet.array(), this.challenge);
		if (!accepted) {
			abort();
			return;
		}
		if (!this.admitted) {
			admit();
		}
		this.unacknowledgedFrames++;
		// The sender closes an idle link first, so that nothing is written to a closed
		// one.
		this.deadline.expireAfter(2 * OutboundLink.IDLE_TIMEOUT_NANOS);
	}

	private void keepPart(ByteBuffer data) {
		int size = data.remaining() + PART_OVERHEAD_BYTES;
		if (!budget().tryReserve(size)) {
			drop(TransportDrop.BYTE_BUDGET);
			return;
		}
		this.reservedBytes += size;
		this.receivedBytes += data.remaining();
		byte[] part = new byte[data.remaining()];
		data.get(part);
		this.parts.add(part);
	}

	private void releaseParts() {
		budget().release(this.reservedBytes);
		this.reservedBytes = 0;
		this.receivedBytes = 0;
		this.parts.clear();
		this.parts.trimToSize();
	}

	private ByteBudget budget() {
		return this.admitted ? this.engine.linkBudget : this.engine.budget;
	}

	private void admit() {
		this.admitted = true;
		this.permit.leaveLimit();
		if (this.engine.inboundLinks.size() >= MAX_LINKS) {
			this.engine.inboundLinks.getFirst().abort();
		}
	}

	/** Acknowledges in a later task, once for everything that this pass reads. */
	private void scheduleAck() {
		if (!this.ackPending) {
			this.ackPending = true;
			this.engine.runtime.execute(this::writeAck);
		}
	}

	private void writeAck() {
		if (this.ended) {
			return;
		}
		int frames = Math.min(this.unacknowledgedFrames, MAX_FRAMES_PER_ACK);
		this.unacknowledgedFrames -= frames;
		this.connection.write(new byte[] { (byte) frames }, () -> {
			this.ackPending = false;
			if (this.unacknowledgedFrames > 0) {
				scheduleAck();
			}
		});
		this.connection.flush();
	}

	private void onTimeout() {
		if (this.admitted && this.header.position() == 0) {
			abort();
		}
		else {
			drop(TransportDrop.STREAM_TIMEOUT);
		}
	}

	@Override
	public void onEndOfInput() {
		onClosed(null);
	}

	@Override
	public void onClosed(@Nullable IOException cause) {
		release();
		this.connection.close();
	}

	private void drop(DropReason reason) {
		this.engine.errors.reportDrop(reason, this.from);
		abort();
	}

	private void abort() {
		release();
		this.connection.reset();
	}

	private void release() {
		this.ended = true;
		this.deadline.cancel();
		this.engine.inboundLinks.remove(this);
		releaseParts();
	}

}
