package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.membership.simulation.Network;

/** One fault that strikes a swarm: how long it lasts, and what undoes it. */
final class Hit {

	final Swarm swarm;

	/** The member that the fault is about, if it is about one. */
	final Node victim;

	final Duration length;

	final RandomGenerator random;

	private final List<Runnable> undo = new ArrayList<>();

	private boolean over;

	Hit(Swarm swarm, Node victim, Duration length) {
		this.swarm = swarm;
		this.victim = victim;
		this.length = length;
		this.random = swarm.random;
		swarm.after(length, this::end);
	}

	/** Ends the fault, after its length or with the heal. */
	void end() {
		if (!this.over) {
			this.over = true;
			this.undo.forEach(Runnable::run);
		}
	}

	/** Says what undoes a part of the fault. */
	void undo(Runnable action) {
		this.undo.add(action);
	}

	/** Does something now and again after each period, until the fault ends. */
	void repeat(Duration period, Runnable action) {
		if (!this.over) {
			if (!this.swarm.up().isEmpty()) {
				action.run();
			}
			this.swarm.after(period, () -> repeat(period, action));
		}
	}

	/** Does something later, unless the fault has ended by then. */
	void later(Duration delay, Runnable action) {
		this.swarm.after(delay, () -> {
			if (!this.over) {
				action.run();
			}
		});
	}

	Network network() {
		return this.swarm.network;
	}

	/** The victim may be accused, rightly. */
	void disturb() {
		disturb(this.victim);
	}

	void disturb(Node node) {
		this.swarm.disturbances.disturb(node, this.swarm.now(), this.swarm.now() + this.length.toNanos());
	}

	/** The victim's listeners learn of changes later. */
	void blind() {
		this.swarm.disturbances.blind(this.victim, this.swarm.now(), this.swarm.now() + this.length.toNanos());
	}

	/** Any member may accuse any other. */
	void disturbAll() {
		this.swarm.disturbances.disturbAll(this.swarm.now() + this.length.toNanos());
	}

	/** A member may report the failure of those on another side, and only of those. */
	void separate(List<List<InetSocketAddress>> sides) {
		this.swarm.disturbances.partition(sides, this.swarm.now() + this.length.toNanos());
	}

	/** The network is bad, but all members can still reach each other. */
	void degradeAll() {
		this.swarm.disturbances.degradeAll(this.swarm.now() + this.length.toNanos());
	}

	/** Returns a part of this fault that may end earlier. */
	Hit shortened(Duration limit) {
		Hit part = new Hit(this.swarm, this.victim, (limit.compareTo(this.length) < 0) ? limit : this.length);
		undo(part::end);
		return part;
	}

	Duration millis(int min, int max) {
		return Duration.ofMillis(this.random.nextInt(min, max));
	}

}
