package io.membership.campaign;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.membership.simulation.Network;

/** An injected fault, with its duration and the actions that undo it. */
final class ActiveFault {

	final CampaignCluster cluster;

	/** The member that the fault is about, if it is about one. */
	final Node victim;

	final Duration length;

	final RandomGenerator random;

	private final List<Runnable> undo = new ArrayList<>();

	private boolean over;

	ActiveFault(CampaignCluster cluster, Node victim, Duration length) {
		this.cluster = cluster;
		this.victim = victim;
		this.length = length;
		this.random = cluster.random;
		cluster.after(length, this::end);
	}

	/** Ends the fault, after its length or with the heal. */
	void end() {
		if (!this.over) {
			this.over = true;
			this.undo.forEach(Runnable::run);
		}
	}

	/** Registers the action that undoes a part of the fault. */
	void undo(Runnable action) {
		this.undo.add(action);
	}

	/** Does something now and again after each period, until the fault ends. */
	void repeat(Duration period, Runnable action) {
		if (!this.over) {
			if (!this.cluster.up().isEmpty()) {
				action.run();
			}
			this.cluster.after(period, () -> repeat(period, action));
		}
	}

	/** Does something later, unless the fault has ended by then. */
	void later(Duration delay, Runnable action) {
		this.cluster.after(delay, () -> {
			if (!this.over) {
				action.run();
			}
		});
	}

	Network network() {
		return this.cluster.network;
	}

	/** The victim may be accused, rightly. */
	void disturb() {
		disturb(this.victim);
	}

	void disturb(Node node) {
		this.cluster.disturbances.disturb(node, this.cluster.now(), this.cluster.now() + this.length.toNanos());
	}

	/** The victim's listeners learn of changes later. */
	void blind() {
		this.cluster.disturbances.blind(this.victim, this.cluster.now(), this.cluster.now() + this.length.toNanos());
	}

	/** Any member may accuse any other. */
	void disturbAll() {
		this.cluster.disturbances.disturbAll(this.cluster.now() + this.length.toNanos());
	}

	/** A member may report the failure of those on another side, and only of those. */
	void separate(List<List<InetSocketAddress>> sides) {
		this.cluster.disturbances.partition(sides, this.cluster.now() + this.length.toNanos());
	}

	/** The network is bad, but all members can still reach each other. */
	void degradeAll() {
		this.cluster.disturbances.degradeAll(this.cluster.now() + this.length.toNanos());
	}

	/** Returns a part of this fault that may end earlier. */
	ActiveFault shortened(Duration limit) {
		ActiveFault part = new ActiveFault(this.cluster, this.victim,
				(limit.compareTo(this.length) < 0) ? limit : this.length);
		undo(part::end);
		return part;
	}

	Duration millis(int min, int max) {
		return Duration.ofMillis(this.random.nextInt(min, max));
	}

}
