package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

import io.membership.jobs.internal.guard.Lease;
import io.membership.leadership.Consistency;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** The end of a term while calls or listeners are running. */
class HandoverTests implements RoleListener {

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper sessions = this.voter.member("one");

	private final SessionKeeper rival = this.voter.member("two");

	private final Candidate candidate = new Candidate("reports", this.sessions, this, Duration.ofHours(1));

	private final List<String> events = new CopyOnWriteArrayList<>();

	private final Semaphore listener = new Semaphore(0);

	@AfterEach
	void close() {
		this.listener.release(100);
		// ends the wait for a call that a failed test has left open
		this.sessions.invalidate();
		this.candidate.requestStop().run();
		this.sessions.close();
		this.rival.close();
	}

	@Test
	void aYieldFromInsideACallKeepsTheRoleUntilTheCallReturns() throws IOException {
		this.listener.release();
		Lease.Permit call = lead();
		this.candidate.yieldRole();
		assertHandoverAfter(call);
	}

	@Test
	void aShutdownKeepsTheRoleUntilTheCallReturns() throws IOException {
		this.listener.release();
		Lease.Permit call = lead();
		CompletableFuture<?> stopped = CompletableFuture.runAsync(this.candidate.requestStop());
		assertHandoverAfter(call);
		assertThat(stopped).succeedsWithin(Duration.ofMinutes(1));
	}

	@Test
	@Tag("ci")
	void aYieldKeepsTheRoleUntilTheListenersReturn() {
		lead().close();
		this.candidate.yieldRole();
		await("no handover").during(Duration.ofMillis(250))
			.until(() -> !this.voter.connection().read("reports", Consistency.LEASED).locks().isEmpty());
		this.listener.release();
		await("the handover").until(() -> this.rival.tryLock("reports").isPresent());
		assertThat(this.events).containsExactly("granted", "revoked");
	}

	@Test
	void aCallThatOutlastsTheTimeoutLosesItsPermitBeforeTheRoleMoves() throws IOException {
		this.candidate.setDrainTimeout(Duration.ofMillis(1));
		this.listener.release();
		Lease.Permit call = lead();
		this.candidate.yieldRole();
		await("the timeout").until(() -> !call.isValid());
		assertThat(this.rival.tryLock("reports")).isEmpty();
		call.close();
		await("the handover").until(() -> this.rival.tryLock("reports").isPresent());
	}

	@Test
	void aBlockedListenerDoesNotKeepACallValidAfterTheLeaseIsLost() throws IOException {
		Lease.Permit call = lead();
		this.voter.reachable = false;
		this.voter.advance(LocalVoter.LEASE);
		assertThat(call.isValid()).isFalse();
		await("the end of the term").until(() -> this.candidate.expiredLeaseCount() == 1);
		assertThat(this.events).containsExactly("granted");
		this.listener.release();
		await("the event").until(() -> this.events.contains("revoked"));
	}

	private Lease.Permit lead() {
		this.candidate.start();
		await("the role").until(() -> this.events.contains("granted"));
		return this.candidate.tryBeginCall().orElseThrow();
	}

	private void assertHandoverAfter(Lease.Permit call) throws IOException {
		assertThat(this.candidate.tryBeginCall()).isEmpty();
		await("no handover").during(Duration.ofMillis(250)).until(call::isValid);
		assertThat(this.rival.tryLock("reports")).isEmpty();
		call.close();
		await("the handover").until(() -> this.rival.tryLock("reports").isPresent());
		assertThat(this.events).containsExactly("granted", "revoked");
	}

	@Override
	public void onGranted(String role, long token) {
		this.events.add("granted");
		this.listener.acquireUninterruptibly();
	}

	@Override
	public void onRevoked(String role, long token) {
		this.events.add("revoked");
	}

}
