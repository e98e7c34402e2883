package io.membership.gossip;

import io.membership.Keyring;
import org.jspecify.annotations.Nullable;

/**
 * Settings for encrypting the member's traffic.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface EncryptionConfig {

	/**
	 * Keys, the same in the whole cluster; the first one encrypts, all of them decrypt.
	 * See {@link #required()} for a member that has none.
	 */
	Keyring keyring();

	/**
	 * Whether the member needs a key. By default ({@code null}), a member without a key
	 * or TLS listens only on the loopback interface, and does not start if its addresses
	 * or seeds lead beyond it. If {@code true}, it never starts without a key. If
	 * {@code false}, it uses plaintext on any network, and any host that reaches its port
	 * can act as a member.
	 */
	@Nullable Boolean required();

	/**
	 * Whether the member refuses plaintext once it has a key. Set it to false only while
	 * you enable encryption on a running cluster; while it is false, any host that
	 * reaches the port can inject messages.
	 */
	boolean verifyIncoming();

	/**
	 * Whether the member encrypts everything that it sends once it has a key. Set it to
	 * false only while you enable encryption on a running cluster.
	 */
	boolean verifyOutgoing();

	/** Returns whether the member has a key, but still accepts or sends plaintext. */
	default boolean isTransitional() {
		return !keyring().isEmpty() && !(verifyIncoming() && verifyOutgoing());
	}

	/** Returns a copy with another {@link #keyring()}. */
	EncryptionConfig withKeyring(Keyring value);

	/** Returns a copy with another {@link #required()}. */
	EncryptionConfig withRequired(@Nullable Boolean value);

	/** Returns a copy with another {@link #verifyIncoming()}. */
	EncryptionConfig withVerifyIncoming(boolean value);

	/** Returns a copy with another {@link #verifyOutgoing()}. */
	EncryptionConfig withVerifyOutgoing(boolean value);

}
