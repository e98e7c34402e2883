package io.membership.leadership.internal.table;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A whole table as bytes: in snapshots, and for members that want to read it. */
public final class TableCodec {

	private static final int VERSION = 1;

	private TableCodec() {
	}

	public static void write(LockTable table, DataOutputStream out) throws IOException {
		out.writeByte(VERSION);
		out.writeLong(table.clockMillis());
		out.writeLong(table.lastIssuedNumber());
		out.writeLong(table.firstCommandAtMillis());
		List<Session> sessions = table.sessions();
		out.writeInt(sessions.size());
		for (Session session : sessions) {
			out.writeLong(session.id());
			out.writeUTF(session.member());
			out.writeLong(session.leaseMillis());
			out.writeLong(session.lockDelayMillis());
			out.writeLong(session.deadlineMillis());
		}
		List<Lock> locks = table.locks();
		out.writeInt(locks.size());
		for (Lock lock : locks) {
			out.writeUTF(lock.name());
			out.writeLong(lock.session());
			out.writeLong(lock.token());
			out.writeLong(lock.freeAtMillis());
		}
	}

	/** Fails if the table is damaged, or was written by a later version. */
	public static LockTable read(DataInputStream in) throws IOException {
		int version = in.readUnsignedByte();
		if (version != VERSION) {
			throw new IOException("The table has version " + version + ", but this voter reads version " + VERSION);
		}
		long clock = in.readLong();
		long lastNumber = in.readLong();
		long begin = in.readLong();
		List<Session> sessions = new ArrayList<>();
		for (int left = readCount(in, LockTable.MAX_SESSIONS); left > 0; left--) {
			sessions.add(new Session(in.readLong(), in.readUTF(), in.readLong(), in.readLong(), in.readLong()));
		}
		List<Lock> locks = new ArrayList<>();
		for (int left = readCount(in, LockTable.MAX_LOCKS); left > 0; left--) {
			locks.add(new Lock(in.readUTF(), in.readLong(), in.readLong(), in.readLong()));
		}
		return new LockTable(clock, lastNumber, begin, sessions, locks);
	}

	private static int readCount(DataInputStream in, int max) throws IOException {
		int count = in.readInt();
		if (count < 0 || count > max) {
			throw new IOException(
					"The table is damaged: it has " + count + " entries, and at most " + max + " are possible");
		}
		return count;
	}

	public static byte[] encode(LockTable table) {
		return CommandCodec.toBytes((out) -> write(table, out));
	}

}
