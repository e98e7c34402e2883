package io.membership.internal.runtime.stream;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.runtime.Transport.LinkTransfer;
import org.jspecify.annotations.Nullable;

/**
 * A link that this member has opened: answers the challenge, and then writes packets as
 * fast as the peer reads them. {@link InboundLink} describes the format.
 * <p>
 * TCP retransmits for many minutes on a connection that a NAT has forgotten, so the link
 * ends when the peer stays silent. Its unacknowledged transfers then fail, and those that
 * still wait move to a new link.
 */
final class OutboundLink implements Connection.Listener {

	static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

	/**
	 * The silence that ends a link that was idle, unless two round trips take longer. A
	 * call with the default timeout survives it twice: for the request and for the
	 * answer.
	 */
	private static final long SILENCE_AFTER_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

	/**
	 * A busy link gets this plus two round trips, because congestion is more likely
	 * there.
	 */
	private static final long SILENCE_WHILE_BUSY_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** Larger packets are not copied. Each write is a separate TLS record. */
	private static final int MAX_COPIED_BYTES = 8192;

	private final Deque<LinkTransfer> waiting = new ArrayDeque<>();

	private final Deque<LinkTransfer> unacknowledged = new ArrayDeque<>();

	private final ByteBuffer challenge = ByteBuffer.allocate(InboundLink.CHALLENGE_BYTES);

	private final StreamEngine engine;

	private final OutboundLinks links;

	private final OutboundLinks.Peer peer;

	private final Deadline deadline;

	private final long openedAtNanos;

	private @Nullable Connection connection;

	private State state = State.CONNECTING;

	private long roundTripNanos;

	/** When the peer could begin to read the oldest unacknowledged packet. */
	private long oldestSinceNanos;

	private long unsentBytes;

	private boolean writeScheduled;

	OutboundLink(StreamEngine engine, OutboundLinks links, OutboundLinks.Peer peer) {
		this.engine = engine;
		this.links = links;
		this.peer = peer;
		this.openedAtNanos = engine.runtime.nanoTime();
		this.deadline = new Deadline(engine.runtime, this::onTimeout);
		this.deadline.expireAfter(engine.options.streamTimeout().toNanos());
		engine.runtime.execute(() -> {
			if (this.state != State.ENDED) {
				this.connection = engine.connect(peer.address(), this);
			}
		});
	}

	void send(LinkTransfer transfer) {
		this.waiting.add(transfer);
		onWritable();
	}

	@Override
	public void onConnected() {
		this.state = State.AWAITING_CHALLENGE;
		this.roundTripNanos = this.engine.runtime.nanoTime() - this.openedAtNanos;
		Connection open = Objects.requireNonNull(this.connection);
		write(open, new byte[] { InboundLink.MARKER });
		open.flush();
	}

	/** Writes in a later task, so that the packets of one pass share a flush. */
	@Override
	public void onWritable() {
		if (!this.writeScheduled && !this.challenge.hasRemaining()) {
			this.writeScheduled = true;
			this.engine.runtime.execute(this::writeWaitingPackets);
		}
	}

	private void writeWaitingPackets() {
		this.writeScheduled = false;
		Connection open = Objects.requireNonNull(this.connection);
		if (this.state == State.AWAITING_CHALLENGE) {
			// Not earlier, or the peer could admit links that never carry a transfer.
			this.state = State.GREETING;
			this.engine.errors
				.runCatching(() -> writeFrame(open, this.waiting.element().greeting(this.challenge.array())));
		}
		boolean wasIdle = this.unacknowledged.isEmpty();
		while (!this.waiting.isEmpty() && open.isWritable() && this.links.mayWrite(this)) {
			LinkTransfer transfer = this.waiting.remove();
			byte[] packet = transfer.packet();
			if (packet != null) {
				this.unacknowledged.add(transfer);
				writeFrame(open, packet);
			}
		}
		open.flush();
		if (wasIdle && !this.unacknowledged.isEmpty()) {
			this.oldestSinceNanos = this.engine.runtime.nanoTime();
			if (this.state == State.ADMITTED) {
				this.deadline.expireAfter(Math.max(SILENCE_AFTER_IDLE_NANOS, 2 * this.roundTripNanos));
			}
		}
	}

	private void writeFrame(Connection open, byte[] packet) {
		boolean copy = packet.length <= MAX_COPIED_BYTES;
		byte[] start = new byte[Integer.BYTES + (copy ? packet.length : 0)];
		ByteBuffer.wrap(start)
			.order(ByteOrder.LITTLE_ENDIAN)
			.putInt(packet.length)
			.put(packet, 0, start.length - Integer.BYTES);
		write(open, start);
		if (!copy) {
			write(open, packet);
		}
	}

	private void write(Connection open, byte[] bytes) {
		if (this.state == State.ENDED) {
			return;
		}
		int length = bytes.length;
		this.unsentBytes += length;
		this.links.reserve(length);
		open.write(bytes, () -> {
			if (this.state != State.ENDED) {
				this.unsentBytes -= length;
				this.links.release(length);
			}
		});
	}

	@Override
	public void onData(ByteBuffer data) {
		while (data.hasRemaining() && this.challenge.hasRemaining()) {
			this.challenge.put(data.get());
			onWritable();
		}
		if (data.hasRemaining()) {
			readAcks(data);
		}
	}

	private void readAcks(ByteBuffer acks) {
		long now = this.engine.runtime.nanoTime();
		while (acks.hasRemaining()) {
			int frames = Byte.toUnsignedInt(acks.get());
			int greetings = (this.state == State.GREETING) ? 1 : 0;
			if (this.state == State.AWAITING_CHALLENGE || frames < greetings
					|| frames - greetings > this.unacknowledged.size()) {
				fail(new IOException(Addresses.format(this.peer.address()) + " does not answer like a member"));
				return;
			}
			this.state = State.ADMITTED;
			if (frames > 0) {
				this.oldestSinceNanos = now;
			}
			for (int i = greetings; i < frames; i++) {
				this.engine.errors.runCatching(this.unacknowledged.remove()::acknowledged);
			}
		}
		// A peer that only reports progress must not hold the budget forever.
		long left = this.oldestSinceNanos + this.engine.options.streamTimeout().toNanos() - now;
		this.deadline.expireAfter(this.unacknowledged.isEmpty() ? IDLE_TIMEOUT_NANOS
				: Math.min(left, SILENCE_WHILE_BUSY_NANOS + 2 * this.roundTripNanos));
	}

	private void onTimeout() {
		fail(new SocketTimeoutException(Addresses.format(this.peer.address()) + " did not respond in time: "
				+ ((this.state == State.CONNECTING) ? "not connected by TCP" : "its TCP connection is silent")));
	}

	@Override
	public void onEndOfInput() {
		onClosed(null);
	}

	@Override
	public void onClosed(@Nullable IOException cause) {
		fail((cause != null) ? cause : new EOFException(
				Addresses.format(this.peer.address()) + " closed the connection before it had read the message"));
	}

	private void fail(IOException cause) {
		List<LinkTransfer> failed = new ArrayList<>(this.unacknowledged);
		List<LinkTransfer> moved = new ArrayList<>();
		// A new link would fare no better than one that the peer has never admitted.
		((this.state == State.ADMITTED) ? moved : failed).addAll(this.waiting);
		close();
		moved.forEach((transfer) -> this.engine.sendOnLink(this.peer.member(), this.peer.address(), transfer));
		failed.forEach((transfer) -> this.engine.errors.runCatching(() -> transfer.failed(cause)));
	}

	/** Closes the link without notifying its transfers. */
	void close() {
		if (this.state == State.ENDED) {
			return;
		}
		this.state = State.ENDED;
		this.deadline.cancel();
		this.links.remove(this.peer);
		this.links.release(this.unsentBytes);
		if (this.connection != null && this.unsentBytes > 0) {
			// An orderly close of TLS would keep the unsent bytes for seconds.
			this.connection.reset();
		}
		else if (this.connection != null) {
			this.connection.close();
		}
		this.waiting.clear();
		this.unacknowledged.clear();
	}

	private enum State {

		CONNECTING, AWAITING_CHALLENGE, GREETING, ADMITTED, ENDED

	}

}
