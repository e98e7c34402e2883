package io.membership.cluster.keys;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the keys of the whole cluster: every operation is a query that each member
 * executes and answers. Thread-safe; no method blocks.
 * <p>
 * The futures complete when every member has answered, or at the query's deadline with
 * the answers so far; check {@link KeyResult#error()}. They fail with an
 * {@link IllegalArgumentException} if a key is not standard Base64 of 16, 24 or 32 bytes;
 * the message does not quote it.
 *
 * @since 0.1.0
 */
public interface KeyManager {

	/**
	 * Installs a key, which members use for decryption from then on.
	 * @param key the key in Base64
	 * @return the answers of the members
	 */
	CompletableFuture<KeyResult> install(String key);

	/**
	 * Makes an installed key the primary one, which encrypts.
	 * @param key the key in Base64
	 * @return the answers of the members
	 */
	CompletableFuture<KeyResult> use(String key);

	/**
	 * Removes a key that is not the primary one.
	 * @param key the key in Base64
	 * @return the answers of the members
	 */
	CompletableFuture<KeyResult> remove(String key);

	/**
	 * Lists the installed keys of all members.
	 * @return the answers of the members
	 */
	CompletableFuture<KeyResult> list();

	/**
	 * Replaces all keys with a new one, in phases. A phase begins only when every member
	 * has completed the previous one; otherwise the rotation stops and names the members
	 * that prevented it. Repeating a rotation with the same key is safe. Canceling the
	 * future does not stop the rotation, and another one can begin when it has ended.
	 * <p>
	 * A failed member stops the rotation as well: it may be alive behind a partition, and
	 * one that returns with the old keys only cannot read the messages of the others. A
	 * member that leaves does not stop it.
	 * <p>
	 * Nothing changes unless every member has a keyring file that it can write, because a
	 * restart would lock out a member without one. Serf agents cannot be checked.
	 * @param newKey the new key in Base64
	 * @return the outcome of the rotation
	 */
	default CompletableFuture<KeyRotation> rotate(String newKey) {
		return rotate(newKey, Set.of());
	}

	/**
	 * Replaces all keys with a new one, as {@link #rotate(String)} does, without waiting
	 * for some of the failed members.
	 * @param newKey the new key in Base64
	 * @param gone names of failed members that will not return with the old keys. A
	 * member that is present is waited for even if it is named here
	 * @return the outcome of the rotation
	 */
	CompletableFuture<KeyRotation> rotate(String newKey, Collection<String> gone);

}
