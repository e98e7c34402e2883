package io.membership.campaign;

import org.jspecify.annotations.Nullable;

/**
 * One way to play a seed.
 *
 * @param seed decides the scenario, the faults and the work
 * @param focus the only kind of fault, in a small cluster with the default timing;
 * {@code null} to let the seed decide
 * @param plain whether all members use plain gossip: no direct copies, no exit watch
 * @param take varies the random choices of the members and the network, but not the
 * scenario
 */
record Variant(long seed, @Nullable Fault focus, boolean plain, int take) {

	static Variant of(long seed) {
		return of(seed, null);
	}

	static Variant of(long seed, @Nullable Fault focus) {
		return new Variant(seed, focus, false, 0);
	}

	Variant with(boolean plain, int take) {
		return new Variant(this.seed, this.focus, plain, take);
	}

	/** Returns the options that play it again. */
	@Override
	public String toString() {
		return "-Dcampaign.seed=" + this.seed + ((this.focus != null) ? " -Dcampaign.fault=" + this.focus : "");
	}

}
