package io.membership.jobs.rollout;

import java.util.List;

/** Writes to the stores, and reports to the {@link Oracle} which writes must survive. */
final class Clients {

	/** Above the size at which a channel defers a change. */
	private static final int LARGE_WRITE_BYTES = 1_100_000;

	private final Deployment deployment;

	private int largeWritesLeft;

	private int writeCount;

	Clients(Deployment deployment, int largeWrites) {
		this.deployment = deployment;
		this.largeWritesLeft = largeWrites;
	}

	void writeContinuously() {
		List<Instance> ready = this.deployment.ready();
		if (!ready.isEmpty()) {
			write(this.deployment.dice.pick(ready), false);
		}
		this.deployment.cluster.simulation().after(this.deployment.dice.upTo(2_000), this::writeContinuously);
	}

	int write(Instance instance, boolean preferLarge) {
		int key = ++this.writeCount;
		boolean large = preferLarge && this.largeWritesLeft > 0;
		if (large) {
			this.largeWritesLeft--;
			this.deployment.story.add("write " + key + " on " + instance + " is large");
		}
		instance.store.write(key, large ? LARGE_WRITE_BYTES : 10);
		if (this.deployment.kind.handsOver) {
			this.deployment.oracle.onAcknowledged(key);
		}
		return key;
	}

	/** The crash excuses nothing that was flushed, if another instance is ready. */
	void flushAndCrash(Instance instance) {
		int key = write(instance, true);
		this.deployment.story.add(instance + " flushes write " + key);
		boolean flushed = this.deployment.cluster
			.await(instance.store.flush().handle((done, failure) -> failure == null));
		instance.crash();
		if (flushed && this.deployment.kind.handsOver && !this.deployment.ready().isEmpty()) {
			this.deployment.oracle.onAcknowledged(key);
		}
	}

}
