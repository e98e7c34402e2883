package io.membership.jobs.rollout;

import java.util.Arrays;
import java.util.List;

import io.membership.Keyring;
import io.membership.gossip.MemberlistConfig;

/**
 * The settings that all members of a cluster must share.
 *
 * @param clusterName empty for none
 * @param keys the numbers of the encryption keys, the primary one first
 */
record Settings(String clusterName, List<Integer> keys) {

	static Settings random(Dice dice) {
		return new Settings(dice.oneIn(2) ? "orders" : "", dice.oneIn(3) ? List.of(1) : List.of());
	}

	/**
	 * Returns settings in which the name or the key was added, changed, or removed, or in
	 * which a key rotation has skipped its first step.
	 */
	Settings mistyped(Dice dice) {
		if (!this.keys.isEmpty() && dice.oneIn(3)) {
			return withKeys(2, this.keys.getFirst());
		}
		boolean removed = dice.oneIn(2);
		if (dice.oneIn(2)) {
			return new Settings((removed && !this.clusterName.isEmpty()) ? "" : "order", this.keys);
		}
		return (removed && !this.keys.isEmpty()) ? withKeys() : withKeys(2);
	}

	/** Returns the settings of an unrelated cluster. */
	Settings foreign(Dice dice) {
		return dice.oneIn(2) ? new Settings("billing", this.keys) : withKeys(3);
	}

	Settings withKeys(Integer... keys) {
		return new Settings(this.clusterName, List.of(keys));
	}

	MemberlistConfig applyTo(MemberlistConfig config) {
		Keyring keyring = Keyring.of(this.keys.stream().map(Settings::bytesOf).toList());
		return config.withLabel(this.clusterName).withEncryption((encryption) -> encryption.withKeyring(keyring));
	}

	private static byte[] bytesOf(int key) {
		byte[] bytes = new byte[16];
		Arrays.fill(bytes, (byte) key);
		return bytes;
	}

	@Override
	public String toString() {
		return "the name '" + this.clusterName + "' and the keys " + this.keys;
	}

}
