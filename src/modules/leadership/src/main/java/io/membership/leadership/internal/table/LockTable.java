package io.membership.leadership.internal.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sessions and the locks that they hold. A deterministic state machine: all voters apply
 * the same commands in the same order and have the same table. Not thread-safe.
 * <p>
 * The clock of the table advances only by the times that commands carry, and never faster
 * than real time. A member counts its lease from <em>before</em> it sent the request that
 * renewed the session, so its lease expires before the session's deadline. No lock passes
 * to another session before that deadline, unless its holder has released it. This is why
 * two members never hold one lock at the same time.
 * <p>
 * All voters can lose their storage while a member still relies on its lease. So a table
 * grants nothing until a lease and a lock delay have passed since it began.
 */
public final class LockTable {

	public static final int MAX_SESSIONS = 10_000;

	public static final int MAX_LOCKS = 100_000;

	private final Map<Long, Session> sessions = new TreeMap<>();

	private final Map<String, Lock> locks = new TreeMap<>();

	private long clock;

	private long lastNumber;

	/** Time of the first command; 0 before it. */
	private long begin;

	public LockTable() {
	}

	LockTable(long clock, long lastNumber, long begin, Collection<Session> sessions, Collection<Lock> locks) {
		this.clock = clock;
		this.lastNumber = lastNumber;
		this.begin = begin;
		sessions.forEach((session) -> this.sessions.put(session.id(), session));
		locks.forEach((lock) -> this.locks.put(lock.name(), lock));
	}

	/**
	 * Applies a command.
	 * @param time time of the command in milliseconds; a time before that of an earlier
	 * command counts as that one
	 * @return its result
	 */
	public Answer apply(long time, Command command) {
		advance(time);
		if (command instanceof Command.Open open) {
			return open(open);
		}
		if (command instanceof Command.Renew renew) {
			Session renewed = this.sessions.computeIfPresent(renew.session(),
					(id, session) -> session.renewed(this.clock));
			return (renewed != null) ? Answer.DONE : Answer.of(Answer.Status.NO_SESSION);
		}
		if (command instanceof Command.Acquire acquire) {
			return acquire(acquire);
		}
		if (command instanceof Command.Release release) {
			return release(release);
		}
		if (command instanceof Command.Close close) {
			return close(close.session());
		}
		if (command instanceof Command.Floor floor) {
			this.lastNumber = Math.max(this.lastNumber, Math.min(floor.token(), Command.Floor.MAX));
		}
		if (command instanceof Command.End end) {
			end.sessions().forEach((id) -> end(id, this.clock));
		}
		return Answer.DONE;
	}

	/**
	 * Returns whether a session or a lock delay has expired at the given time.
	 * @param time the time in milliseconds
	 * @return whether a {@link Command.Tick} changes more than the clock
	 */
	public boolean isDue(long time) {
		return this.sessions.values().stream().anyMatch((session) -> session.deadline() <= time)
				|| this.locks.values().stream().anyMatch((lock) -> lock.isOverAt(time));
	}

	/** Returns the time of the latest command. */
	public long clock() {
		return this.clock;
	}

	/**
	 * Returns the open sessions.
	 * @return a copy, the oldest first
	 */
	public List<Session> sessions() {
		return List.copyOf(this.sessions.values());
	}

	/**
	 * Returns the locks that are not free.
	 * @return a copy, sorted by name
	 */
	public List<Lock> locks() {
		return List.copyOf(this.locks.values());
	}

	/**
	 * Returns a copy that is limited to one lock.
	 * @param lock name of the lock
	 * @return a table with this lock and the session that has it, unless the lock is free
	 */
	public LockTable only(String lock) {
		Lock found = this.locks.get(lock);
		if (found == null) {
			return new LockTable(this.clock, this.lastNumber, this.begin, List.of(), List.of());
		}
		Session holder = this.sessions.get(found.session());
		return new LockTable(this.clock, this.lastNumber, this.begin, (holder != null) ? List.of(holder) : List.of(),
				List.of(found));
	}

	/**
	 * Returns the highest token or session id that was issued.
	 */
	public long lastNumber() {
		return this.lastNumber;
	}

	long begin() {
		return this.begin;
	}

	private void advance(long time) {
		this.begin = (this.begin != 0) ? this.begin : time;
		this.clock = Math.max(this.clock, time);
		List<Session> over = new ArrayList<>();
		for (Session session : this.sessions.values()) {
			if (session.deadline() <= this.clock) {
				over.add(session);
			}
		}
		over.forEach((session) -> end(session.id(), session.deadline()));
		this.locks.values().removeIf((lock) -> lock.isOverAt(this.clock));
	}

	private Answer open(Command.Open open) {
		if (this.sessions.size() >= MAX_SESSIONS) {
			return Answer.of(Answer.Status.FULL);
		}
		long id = nextNumber();
		this.sessions.put(id,
				new Session(id, open.member(), open.lease(), open.lockDelay(), this.clock + open.lease()));
		return new Answer(Answer.Status.DONE, id);
	}

	private Answer acquire(Command.Acquire acquire) {
		Session session = this.sessions.get(acquire.session());
		if (session == null) {
			return Answer.of(Answer.Status.NO_SESSION);
		}
		if (this.clock < this.begin + session.lease() + session.lockDelay()) {
			// a holder that this table does not know has the same lease
			return Answer.of(Answer.Status.TAKEN);
		}
		return grant(acquire.lock(), acquire.session());
	}

	private Answer grant(String name, long holder) {
		Lock lock = this.locks.get(name);
		if (lock != null && lock.session() != holder) {
			return Answer.of(Answer.Status.TAKEN);
		}
		if (lock == null && this.locks.size() >= MAX_LOCKS) {
			return Answer.of(Answer.Status.FULL);
		}
		long token = nextNumber();
		this.locks.put(name, new Lock(name, holder, token, 0));
		return new Answer(Answer.Status.DONE, token);
	}

	private Answer release(Command.Release release) {
		Lock lock = this.locks.get(release.lock());
		if (lock == null || lock.session() != release.session() || lock.token() != release.token()) {
			return Answer.of(Answer.Status.NO_SESSION);
		}
		this.locks.remove(lock.name());
		return Answer.DONE;
	}

	private Answer close(long id) {
		if (this.sessions.remove(id) == null) {
			return Answer.of(Answer.Status.NO_SESSION);
		}
		held(id).forEach((lock) -> free(lock, this.clock));
		return Answer.DONE;
	}

	/** Its member may rely on the lease until the session's deadline. */
	private void end(long id, long time) {
		Session session = this.sessions.remove(id);
		if (session != null) {
			long delayed = time + session.lockDelay();
			held(id).forEach((lock) -> free(lock, Math.max(session.deadline(), delayed)));
		}
	}

	private List<Lock> held(long session) {
		return this.locks.values().stream().filter((lock) -> lock.session() == session).toList();
	}

	private void free(Lock lock, long freeAt) {
		if (freeAt <= this.clock) {
			this.locks.remove(lock.name());
		}
		else {
			this.locks.put(lock.name(), lock.keptUntil(freeAt));
		}
	}

	/**
	 * IDs are derived from the time, so that they usually keep increasing even if no
	 * member survives to send a {@link Command.Floor} to an empty table.
	 */
	private long nextNumber() {
		this.lastNumber = Math.max(this.lastNumber + 1, this.clock);
		return this.lastNumber;
	}

}
