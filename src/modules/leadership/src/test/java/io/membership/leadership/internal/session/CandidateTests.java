package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.testing.ExpectedError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class CandidateTests {

	private final LocalVoter voter = new LocalVoter();

	private final List<String> heard = new CopyOnWriteArrayList<>();

	private final SessionKeeper sessionOne = this.voter.member("one");

	private final SessionKeeper sessionTwo = this.voter.member("two");

	private final Candidate one = candidate("one", this.sessionOne);

	private final Candidate two = candidate("two", this.sessionTwo);

	@AfterEach
	void stop() {
		this.one.requestStop().run();
		this.two.requestStop().run();
		this.sessionOne.close();
		this.sessionTwo.close();
	}

	@Test
	void theNextCandidateLeadsWhenTheFirstStops() {
		this.one.start();
		await("the first").until(() -> this.one.heldLock() != null);
		this.two.start();
		this.one.requestStop().run();
		await("the second").until(() -> this.two.heldLock() != null);
		assertThat(this.one.heldLock()).isNull();
		await("the events").until(() -> this.heard.size() == 3);
		assertThat(this.heard).containsExactly("one leads", "one does not", "two leads");
	}

	@Test
	void aLeaderCanYield() {
		this.one.start();
		await("the first").until(() -> this.one.heldLock() != null);
		this.two.start();
		this.one.yieldRole();
		await("the second").until(() -> this.two.heldLock() != null);
		assertThat(this.heard).startsWith("one leads", "one does not");
	}

	@Test
	void aLeaderThatYieldsWhileStartingDoesNotRunAgainImmediately() {
		AtomicReference<Candidate> hasty = new AtomicReference<>();
		hasty.set(new Candidate("reports", this.sessionOne, new RoleListener() {

			@Override
			public void onGranted(String role, long token) {
				CandidateTests.this.heard.add("hasty leads");
				hasty.get().yieldRole();
			}

			@Override
			public void onRevoked(String role, long token) {
				CandidateTests.this.heard.add("hasty does not");
			}

		}, Duration.ofHours(1)));
		hasty.get().start();
		await("its end").until(() -> this.heard.contains("hasty does not"));
		this.two.start();
		await("the second").until(() -> this.heard.contains("two leads"));
		hasty.get().requestStop().run();
		assertThat(this.heard).containsExactly("hasty leads", "hasty does not", "two leads");
	}

	@Test
	void aLeaderWhoseLeaseHasExpiredIsRevoked() throws IOException {
		this.sessionOne.start();
		this.one.start();
		await("the first").until(() -> this.one.heldLock() != null);
		this.voter.reachable = false;
		this.voter.advance(LocalVoter.LEASE);
		assertThat(this.one.heldLock()).isNull();
		await("the revocation").until(() -> this.heard.contains("one does not"));
		this.voter.reachable = true;
		this.voter.advance(LocalVoter.LEASE);
		await("the first again").until(() -> this.one.heldLock() != null);
	}

	@Test
	@ExpectedError("failed to take over or give up")
	void aMemberThatFailsToStartLeadingLetsAnotherLead() {
		Candidate broken = new Candidate("reports", this.sessionOne, new RoleListener() {

			@Override
			public void onGranted(String role, long token) {
				throw new NoClassDefFoundError("on purpose");
			}

			@Override
			public void onRevoked(String role, long token) {
				CandidateTests.this.heard.add("broken does not");
			}

		}, Duration.ofHours(1));
		broken.start();
		await("its end").until(() -> this.heard.contains("broken does not"));
		this.two.start();
		await("the second").until(() -> this.two.heldLock() != null);
		broken.requestStop().run();
	}

	private Candidate candidate(String name, SessionKeeper sessions) {
		return new Candidate("reports", sessions, new RoleListener() {

			@Override
			public void onGranted(String role, long token) {
				CandidateTests.this.heard.add(name + " leads");
			}

			@Override
			public void onRevoked(String role, long token) {
				CandidateTests.this.heard.add(name + " does not");
			}

		}, Duration.ofHours(1));
	}

}
