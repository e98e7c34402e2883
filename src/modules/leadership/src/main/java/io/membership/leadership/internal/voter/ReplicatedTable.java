package io.membership.leadership.internal.voter;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongSupplier;

import io.membership.leadership.internal.consensus.ReplicatedMachine;
import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.ClockFloor;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.LeaderClock;
import io.membership.leadership.internal.table.LockTable;
import io.membership.leadership.internal.table.TableCodec;
import org.jspecify.annotations.Nullable;

/**
 * The copy of the {@link LockTable} that a voter keeps. An entry of the log is the
 * leader's time in eight bytes, and a command. Thread-safe.
 */
public final class ReplicatedTable implements ReplicatedMachine {

	private final LongSupplier nanoTime;

	private final LongSupplier wallMillis;

	/** Only while this voter leads. */
	private volatile @Nullable LeaderClock leaderClock;

	/** The lower bound of the previous leader's clock. */
	private ClockFloor clockFloor;

	private LockTable table = new LockTable();

	public ReplicatedTable(LongSupplier nanoTime, LongSupplier wallMillis) {
		this.nanoTime = nanoTime;
		this.wallMillis = wallMillis;
		this.clockFloor = new ClockFloor(nanoTime, 0);
	}

	/**
	 * Starts at a time that is never ahead of the previous leader's, so that no session
	 * expires early.
	 */
	@Override
	public synchronized void onBecameLeader() {
		this.leaderClock = new LeaderClock(this.nanoTime,
				(this.table.clockMillis() == 0) ? this.wallMillis.getAsLong() : this.clockFloor.millis());
	}

	/** Leads a table that had no predecessor, and so need not wait for earlier leases. */
	synchronized void becomeStandaloneLeader() {
		onBecameLeader();
		this.table.apply(1, new Command.Tick());
	}

	@Override
	public void onSteppedDown() {
		this.leaderClock = null;
	}

	@Override
	public byte[] toLogEntry(byte[] command) throws IOException {
		CommandCodec.decode(command);
		LeaderClock current = this.leaderClock;
		if (current == null) {
			throw new IOException("This voter does not lead");
		}
		return ByteBuffer.allocate(Long.BYTES + command.length).putLong(current.millis()).put(command).array();
	}

	@Override
	public synchronized byte[] apply(long term, byte[] entry) {
		long time = ByteBuffer.wrap(entry).getLong();
		byte[] command = Arrays.copyOfRange(entry, Long.BYTES, entry.length);
		try {
			Answer answer = this.table.apply(time, CommandCodec.decode(command));
			this.clockFloor.observeLeaderTime(term, this.table.clockMillis());
			return CommandCodec.encode(answer);
		}
		catch (IOException ex) {
			// the leader has decoded it before
			throw new UncheckedIOException("The log is damaged, or from a later version", ex);
		}
	}

	/**
	 * Returns the table.
	 * @param question the name of a lock, for a table with only this one and its holder;
	 * empty for the whole table
	 */
	@Override
	public synchronized byte[] read(byte[] question) {
		LockTable asked = (question.length == 0) ? this.table
				: this.table.copyForLock(new String(question, StandardCharsets.UTF_8));
		return TableCodec.encode(asked);
	}

	@Override
	public synchronized void save(DataOutputStream out) throws IOException {
		TableCodec.write(this.table, out);
	}

	@Override
	public synchronized void load(DataInputStream in) throws IOException {
		this.table = TableCodec.read(in);
		this.clockFloor = new ClockFloor(this.nanoTime, this.table.clockMillis());
	}

	/**
	 * Returns whether sessions or lock delays have expired since the latest command.
	 * @return whether the leader should submit a tick
	 */
	public synchronized boolean hasExpiredEntries() {
		LeaderClock current = this.leaderClock;
		return current != null && this.table.hasExpiredEntries(current.millis());
	}

}
