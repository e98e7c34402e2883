package io.membership.gossip;

import io.membership.Keyring;

/**
 * Settings for encrypting the member's traffic.
 *
 * @param keyring keys, the same in the whole cluster; the first one encrypts, all of them
 * decrypt. Without a key the cluster uses plaintext, and any host that reaches the port
 * can read and forge membership
 * @param verifyIncoming whether the member refuses plaintext once it has a key. Set it to
 * false only while you enable encryption on a running cluster; while it is false, any
 * host that reaches the port can inject messages
 * @param verifyOutgoing whether the member encrypts everything that it sends once it has
 * a key. Set it to false only while you enable encryption on a running cluster
 * @since 0.1.0
 */
public record EncryptionConfig(Keyring keyring, boolean verifyIncoming, boolean verifyOutgoing) {

	/** Not a constant, because a keyring is mutable. */
	static EncryptionConfig defaults() {
		return new EncryptionConfig(Keyring.empty(), true, true);
	}

	/** Returns whether the member has a key, but still accepts or sends plaintext. */
	public boolean isTransitional() {
		return !this.keyring.isEmpty() && !(this.verifyIncoming && this.verifyOutgoing);
	}

	/** Returns a copy with another {@link #keyring()}. */
	public EncryptionConfig withKeyring(Keyring value) {
		return new EncryptionConfig(value, this.verifyIncoming, this.verifyOutgoing);
	}

	/** Returns a copy with another {@link #verifyIncoming()}. */
	public EncryptionConfig withVerifyIncoming(boolean value) {
		return new EncryptionConfig(this.keyring, value, this.verifyOutgoing);
	}

	/** Returns a copy with another {@link #verifyOutgoing()}. */
	public EncryptionConfig withVerifyOutgoing(boolean value) {
		return new EncryptionConfig(this.keyring, this.verifyIncoming, value);
	}

}
