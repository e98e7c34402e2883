package io.membership.leadership.integration;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;

import io.membership.leadership.session.SessionKeeper;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * A registry of locks that only one thread in the whole cluster can hold at a time.
 * Thread-safe. Keys with the same text are the same lock.
 */
public final class VoterLockRegistry implements LockRegistry<Lock>, AopInfrastructureBean {

	private static final String PREFIX = "lock/";

	private static final int MAX_KEY = 400;

	private final SessionKeeper sessions;

	/** Retained for as long as a caller refers to them. */
	private final Map<String, VoterLock> known = new ConcurrentReferenceHashMap<>(16,
			ConcurrentReferenceHashMap.ReferenceType.WEAK);

	/** A caller may forget its lock, and obtain it again to unlock it. */
	private final Map<String, VoterLock> held = new ConcurrentHashMap<>();

	/**
	 * Creates the registry.
	 * @param sessions takes the locks
	 */
	public VoterLockRegistry(SessionKeeper sessions) {
		this.sessions = sessions;
	}

	@Override
	public Lock obtain(Object lockKey) {
		String key = lockKey.toString();
		String name = PREFIX + ((key.length() <= MAX_KEY) ? key
				: UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString());
		VoterLock current = this.held.get(name);
		return (current != null) ? current
				: this.known.computeIfAbsent(name, (missing) -> new VoterLock(missing, this.sessions, this.held));
	}

}
