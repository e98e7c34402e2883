package io.membership.jobs.rollout;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

import io.membership.Keyring;
import io.membership.gossip.MemberlistConfig;

/**
 * The settings that all members of a cluster must share.
 *
 * @param clusterName empty for none
 * @param key the number of the encryption key, or 0 for none
 */
record Settings(String clusterName, int key) {

	static Settings random(Random random) {
		return new Settings(random.nextBoolean() ? "orders" : "", random.nextInt(4) / 3);
	}

	/** Returns settings in which the name or the key was added, changed, or removed. */
	Settings mistyped(Random random) {
		boolean removed = random.nextBoolean();
		return random.nextBoolean() ? new Settings((removed && !this.clusterName.isEmpty()) ? "" : "order", this.key)
				: new Settings(this.clusterName, (removed && this.key != 0) ? 0 : 2);
	}

	/** Returns the settings of an unrelated cluster. */
	Settings foreign(Random random) {
		return random.nextBoolean() ? new Settings("billing", this.key) : new Settings(this.clusterName, 3);
	}

	MemberlistConfig applyTo(MemberlistConfig config) {
		byte[] bytes = new byte[16];
		Arrays.fill(bytes, (byte) this.key);
		Keyring keyring = Keyring.of((this.key != 0) ? List.of(bytes) : List.of());
		return config.withLabel(this.clusterName).withEncryption((encryption) -> encryption.withKeyring(keyring));
	}

	@Override
	public String toString() {
		return "the name '" + this.clusterName + "' and " + ((this.key != 0) ? "key " + this.key : "no key");
	}

}
