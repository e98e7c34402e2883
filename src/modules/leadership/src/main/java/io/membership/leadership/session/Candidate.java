package io.membership.leadership.session;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Competes for one role: tries to acquire its lock and leads while holding it.
 * Thread-safe.
 */
final class Candidate {

	private static final Duration RETRY = Duration.ofMillis(500);

	private static final Duration LOOK = Duration.ofMillis(100);

	private static final Logger logger = LoggerFactory.getLogger(Candidate.class);

	private final String role;

	private final String lock;

	private final SessionKeeper sessions;

	private final RoleListener listener;

	private final Duration restAfterYield;

	private final Worker worker;

	private volatile @Nullable HeldLock held;

	private volatile boolean yielding;

	private final AtomicLong lost = new AtomicLong();

	private boolean reachable = true;

	Candidate(String role, String lock, SessionKeeper sessions, RoleListener listener, Duration restAfterYield) {
		this.role = role;
		this.lock = lock;
		this.sessions = sessions;
		this.listener = listener;
		this.restAfterYield = restAfterYield;
		this.worker = new Worker("membership-leader-" + role, this::stand);
	}

	void start() {
		this.worker.start();
	}

	/**
	 * Relinquishes the role if this member holds it.
	 * @return waits until the listener has returned
	 */
	Runnable stop() {
		return this.worker.end();
	}

	/** Lets another member lead once the listener has been notified of the grant. */
	void giveUp() {
		if (this.held != null) {
			this.yielding = true;
		}
	}

	/** Returns how often the lease has expired. */
	long lost() {
		return this.lost.get();
	}

	/** Returns the lock while this member leads. */
	@Nullable HeldLock held() {
		HeldLock current = this.held;
		return (current != null && current.isValid()) ? current : null;
	}

	private Duration stand() {
		Optional<HeldLock> won = tryLock();
		if (won.isEmpty()) {
			return RETRY;
		}
		this.yielding = false;
		lead(won.get());
		return this.yielding ? this.restAfterYield : Duration.ZERO;
	}

	private Optional<HeldLock> tryLock() {
		try {
			Optional<HeldLock> won = this.sessions.tryLock(this.lock);
			this.reachable = true;
			return won;
		}
		catch (IOException ex) {
			if (this.reachable) {
				logger.info("No leader of the voters answers, so no member can take over '{}': {}", this.role,
						ex.getMessage());
			}
			this.reachable = false;
			return Optional.empty();
		}
	}

	private void lead(HeldLock won) {
		logger.atInfo().addKeyValue("token", won.token()).log("This member leads '{}'", this.role);
		this.held = won;
		try {
			this.listener.granted(this.role, won.token());
			while (won.isValid() && !this.yielding && this.worker.isRunning()) {
				this.worker.pause(LOOK);
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error("This member failed to take over '{}'; another member can lead", this.role, ex);
			this.yielding = true;
		}
		boolean lost = !won.isValid();
		this.lost.addAndGet(lost ? 1 : 0);
		this.held = null;
		logger.atLevel(lost ? Level.WARN : Level.INFO)
			.addKeyValue("token", won.token())
			.log(lost ? "This member does not lead '{}' any more, because its lease is over"
					: "This member gives up '{}'", this.role);
		try {
			this.listener.revoked(this.role, won.token());
		}
		finally {
			won.close();
		}
	}

}
