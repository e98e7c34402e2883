package io.membership.leadership.integration;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

import io.membership.leadership.session.SessionKeeper;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * A registry of locks that only one thread in the whole cluster can hold at a time.
 * Thread-safe. Keys with the same text are the same lock.
 */
public final class VoterLockRegistry implements LockRegistry<DistributedLock>, AopInfrastructureBean {

	private static final String PREFIX = "lock/";

	private static final int MAX_KEY = 400;

	private final Holds holds;

	private final Map<String, VoterLock> known = new ConcurrentReferenceHashMap<>(16,
			ConcurrentReferenceHashMap.ReferenceType.WEAK);

	/**
	 * Creates the registry.
	 * @param sessions takes the locks
	 */
	public VoterLockRegistry(SessionKeeper sessions) {
		this.holds = new Holds(sessions);
	}

	@Override
	public DistributedLock obtain(Object lockKey) {
		String key = lockKey.toString();
		String name = PREFIX + ((key.length() <= MAX_KEY) ? key
				: UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString());
		return this.known.computeIfAbsent(name, (missing) -> new VoterLock(missing, this.holds));
	}

}
