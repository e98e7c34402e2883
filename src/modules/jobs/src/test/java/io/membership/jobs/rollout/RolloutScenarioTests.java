package io.membership.jobs.rollout;

import java.time.Duration;
import java.util.List;

import io.membership.jobs.rollout.Store.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the rollouts that {@link RolloutTests} generates too rarely to rely on. */
@Tag("ci")
class RolloutScenarioTests {

	private static final Settings WITH_KEY = new Settings("", List.of(1));

	/** The wait for the local state ends together with the grace. */
	@Test
	void anInstanceWithoutTheKeyFailsAlthoughItsOwnStateIsSlow() {
		Deployment deployment = deployment(Kind.DELEGATE);
		Faults faults = new Faults(deployment);
		deployment.play(() -> {
			coldStart(deployment, 1);
			Instance wrong = deployment.start(WITH_KEY.withKeys());
			faults.slowDownState(List.of(wrong.member), Duration.ofSeconds(20));
			deployment.rollBack(List.of(wrong));
		});
	}

	@Test
	void aFlushWaitsForADeferredChange() {
		Deployment deployment = deployment(Kind.CHANNEL);
		deployment.play(() -> {
			coldStart(deployment, 2);
			new Clients(deployment, 1).flushAndCrash(deployment.ready().getFirst());
		});
	}

	private static Deployment deployment(Kind kind) {
		return new Deployment(1, new Dice(1), kind, WITH_KEY, Seeds.Source.PROVIDER);
	}

	private static void coldStart(Deployment deployment, int size) {
		deployment.start(size, WITH_KEY);
		deployment.awaitStarts();
	}

}
