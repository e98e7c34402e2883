package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

import io.membership.jobs.internal.guard.Lease;
import io.membership.leadership.Consistency;
import io.membership.leadership.Leadership;
import io.membership.leadership.VotersUnavailableException;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.Session;
import org.jspecify.annotations.Nullable;

/** The roles for which this member is a candidate. Each role is a lock. */
public final class Candidacies implements Leadership {

	private final SessionKeeper sessionKeeper;

	private final VoterConnection voterConnection;

	private final RoleListener listener;

	private final Duration lease;

	private final Map<String, Candidate> candidatesByRole = new TreeMap<>();

	private Duration drainTimeout = Duration.ofSeconds(30);

	private boolean running;

	public Candidacies(SessionKeeper sessionKeeper, VoterConnection voterConnection, RoleListener listener,
			Duration lease) {
		this.sessionKeeper = sessionKeeper;
		this.voterConnection = voterConnection;
		this.listener = listener;
		this.lease = lease;
	}

	@Override
	public synchronized void stand(String role) {
		if (role.isBlank() || role.length() > CommandCodec.MAX_NAME_LENGTH) {
			throw new IllegalArgumentException("The name of a role must have 1 to " + CommandCodec.MAX_NAME_LENGTH
					+ " characters, but '" + role + "' has " + role.length());
		}
		Candidate candidate = this.candidatesByRole.computeIfAbsent(role,
				(name) -> new Candidate(name, this.sessionKeeper, this.listener, this.lease));
		if (this.running) {
			start(candidate);
		}
	}

	/** Starts competing for the roles. */
	public synchronized void start() {
		this.running = true;
		this.candidatesByRole.values().forEach(this::start);
	}

	private synchronized void start(Candidate candidate) {
		candidate.setDrainTimeout(this.drainTimeout);
		candidate.start();
	}

	/**
	 * Limits the wait for running calls when a role is relinquished. Call it before the
	 * start.
	 * @param timeout the time after which the calls are interrupted
	 */
	public synchronized void setDrainTimeout(Duration timeout) {
		this.drainTimeout = timeout;
	}

	/**
	 * Permits a guarded call, during which the role is not relinquished. Never blocks.
	 * @param role name of the role
	 * @return the permit; empty unless this member leads and intends to continue
	 */
	public Optional<Lease.Permit> tryBeginCall(String role) {
		Candidate candidate = findCandidate(role);
		return (candidate != null) ? candidate.tryBeginCall() : Optional.empty();
	}

	/** Relinquishes all roles and waits until they are released. */
	public void stop() {
		List<Runnable> ends;
		synchronized (this) {
			this.running = false;
			ends = this.candidatesByRole.values().stream().map(Candidate::requestStop).toList();
		}
		ends.forEach(Runnable::run);
	}

	/**
	 * Counts the roles that this member has lost because its lease expired.
	 * @return the number since the start of the process
	 */
	public synchronized long lostRoleCount() {
		return this.candidatesByRole.values().stream().mapToLong(Candidate::expiredLeaseCount).sum();
	}

	/**
	 * Returns the roles for which this member is a candidate.
	 * @return for each role the token of this member, or empty if it does not lead
	 */
	public synchronized Map<String, OptionalLong> tokensByRole() {
		Map<String, OptionalLong> tokens = new TreeMap<>();
		this.candidatesByRole.keySet().forEach((role) -> tokens.put(role, token(role)));
		return tokens;
	}

	@Override
	public boolean isLeader(String role) {
		return token(role).isPresent();
	}

	@Override
	public OptionalLong token(String role) {
		Candidate candidate = findCandidate(role);
		HeldLock held = (candidate != null) ? candidate.heldLock() : null;
		return (held != null) ? OptionalLong.of(held.token()) : OptionalLong.empty();
	}

	private synchronized @Nullable Candidate findCandidate(String role) {
		return this.candidatesByRole.get(role);
	}

	@Override
	public void yield(String role) {
		Candidate candidate = findCandidate(role);
		if (candidate != null) {
			candidate.yieldRole();
		}
	}

	@Override
	public Optional<String> leader(String role, Consistency consistency) {
		try {
			return this.voterConnection.read(role, consistency).sessions().stream().map(Session::member).findFirst();
		}
		catch (IOException ex) {
			throw new VotersUnavailableException("Could not ask the voters which member leads '" + role
					+ "' with consistency " + consistency + ": " + ex.getMessage(), ex);
		}
	}

}
