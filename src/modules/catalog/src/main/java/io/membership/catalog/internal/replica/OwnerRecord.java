package io.membership.catalog.internal.replica;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

import io.membership.catalog.ServiceEntry;
import io.membership.wire.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The locally known services of one owner. Merging is a CRDT join, so the order and
 * duplication of updates do not matter: the higher epoch wins, the higher sequence within
 * an epoch decides which entries are valid, and valid entries are collected from all
 * updates. Conflicting updates, which the owner cannot have published, are resolved by
 * byte order so that all members agree until the owner corrects them. Confined to the
 * event loop.
 */
public final class OwnerRecord {

	/**
	 * The version of a record, which members compare to detect differences.
	 *
	 * @param epoch identifies the run of the owner
	 * @param complete the latest sequence that is completely known
	 * @param hash hash of the whole record
	 */
	public record Version(long epoch, long complete, long hash) {

		/** The version of a record that a member does not have. */
		static final Version NONE = new Version(-1, 0, -1);

	}

	/** Estimated size of an empty record, excluding the name. */
	private static final int OBJECTS = 300;

	private final String owner;

	/** Known valid entries by number. */
	private final TreeMap<Long, StoredEntry> entries = new TreeMap<>();

	private long[] manifest = {};

	private long epoch;

	private long sequence;

	/** Whether the latest update had an entry that exceeded a limit. */
	private boolean full;

	/** The additional memory needed for the entries that were left out. */
	private long lacking;

	private @Nullable Version version;

	public OwnerRecord(String owner, long epoch) {
		this.owner = owner;
		this.epoch = epoch;
	}

	/**
	 * Merges an update.
	 * @param update the update
	 * @param maxBytes maximum encoded size of all entries
	 * @param maxMemory maximum memory of the record. Entries over a limit are left out,
	 * and {@link #isFull()} reports this; the manifest is always applied, so that no
	 * service outlives its deregistration
	 * @return whether the update changed the record
	 */
	public boolean merge(OwnerUpdate update, int maxBytes, long maxMemory) {
		this.full = false;
		this.lacking = 0;
		if (update.epoch() < this.epoch) {
			return false;
		}
		boolean changed = false;
		if (update.epoch() > this.epoch) {
			this.epoch = update.epoch();
			this.sequence = 0;
			this.manifest = new long[0];
			this.entries.clear();
			changed = true;
		}
		if (update.sequence() > this.sequence
				|| (update.sequence() == this.sequence && Arrays.compare(update.manifest(), this.manifest) > 0)) {
			this.sequence = update.sequence();
			this.manifest = update.manifest();
			this.entries.keySet().removeIf((number) -> !isValid(number));
			changed = true;
		}
		int bytes = bytes();
		long memory = memory();
		for (StoredEntry entry : update.entries()) {
			StoredEntry known = this.entries.get(entry.number());
			if (!isValid(entry.number())
					|| (known != null && Arrays.compareUnsigned(entry.encoded(), known.encoded()) <= 0)) {
				continue;
			}
			int moreBytes = entry.encoded().length - ((known != null) ? known.encoded().length : 0);
			int moreMemory = entry.memory() - ((known != null) ? known.memory() : 0);
			if (bytes + moreBytes > maxBytes) {
				this.full = true;
				continue;
			}
			if (memory + moreMemory > maxMemory) {
				this.full = true;
				this.lacking += moreMemory;
				continue;
			}
			bytes += moreBytes;
			memory += moreMemory;
			this.entries.put(entry.number(), entry);
			changed = true;
		}
		if (changed) {
			this.version = null;
		}
		return changed;
	}

	/**
	 * Evicts the newest entries until the record fits into the given memory.
	 * @return whether any entry was evicted
	 */
	boolean shrink(long maxMemory) {
		int before = this.entries.size();
		long left = memory();
		while (left > maxMemory && !this.entries.isEmpty()) {
			left -= this.entries.pollLastEntry().getValue().memory();
		}
		this.version = null;
		return this.entries.size() < before;
	}

	/** Publishes an entry. Called only on the owner. Returns the update to broadcast. */
	public OwnerUpdate put(ServiceEntry entry, byte[] encoded) {
		removeId(entry.service().id());
		this.sequence++;
		StoredEntry stored = new StoredEntry(this.sequence, encoded, entry);
		this.entries.put(stored.number(), stored);
		return changed(List.of(stored));
	}

	/** Withdraws an entry. Called only on the owner. */
	OwnerUpdate remove(String id) {
		removeId(id);
		this.sequence++;
		return changed(List.of());
	}

	/** Starts a new epoch with the same entries. Called only on the owner. */
	public void supersede(long seenEpoch) {
		this.epoch = seenEpoch + 1;
		this.version = null;
	}

	/**
	 * Returns whether an update conflicts with what the owner has published. Called on
	 * the owner, which must then supersede the update.
	 */
	public boolean isContradictedBy(OwnerUpdate update) {
		if (update.epoch() != this.epoch || update.sequence() > this.sequence) {
			return update.epoch() >= this.epoch;
		}
		return (update.sequence() == this.sequence && !Arrays.equals(update.manifest(), this.manifest))
				|| update.entries().stream().anyMatch((entry) -> {
					StoredEntry published = this.entries.get(entry.number());
					return published != null && !Arrays.equals(published.encoded(), entry.encoded());
				});
	}

	private OwnerUpdate changed(List<StoredEntry> updated) {
		this.manifest = this.entries.keySet().stream().mapToLong(Long::longValue).toArray();
		this.version = null;
		return new OwnerUpdate(this.owner, this.epoch, this.sequence, this.manifest, updated);
	}

	private void removeId(String id) {
		this.entries.values().removeIf((stored) -> stored.entry().service().id().equals(id));
	}

	/** Returns the whole record. */
	public OwnerUpdate whole() {
		return since(0);
	}

	private OwnerUpdate since(long complete) {
		return new OwnerUpdate(this.owner, this.epoch, this.sequence, this.manifest,
				new ArrayList<>(this.entries.tailMap(complete, false).values()));
	}

	/**
	 * Returns the part that is missing at a replica that has another version of this
	 * record; {@code null} if nothing is missing. If both are complete up to the same
	 * sequence but differ, one of them holds data that the owner did not publish. Sending
	 * the whole record makes them converge, and lets the owner detect the conflict.
	 */
	public @Nullable OwnerUpdate since(Version remote) {
		if (remote.epoch() < this.epoch) {
			return whole();
		}
		if (remote.epoch() > this.epoch || remote.complete() > this.sequence || remote.equals(version())) {
			return null;
		}
		return (remote.complete() == version().complete()) ? whole() : since(remote.complete());
	}

	public @Nullable ServiceEntry find(String id) {
		for (StoredEntry stored : this.entries.values()) {
			if (stored.entry().service().id().equals(id)) {
				return stored.entry();
			}
		}
		return null;
	}

	Collection<StoredEntry> entries() {
		return this.entries.values();
	}

	public String owner() {
		return this.owner;
	}

	public long epoch() {
		return this.epoch;
	}

	public long sequence() {
		return this.sequence;
	}

	public Version version() {
		Version current = this.version;
		if (current == null) {
			byte[] hash = Sha256.of(OwnerUpdate.encode(List.of(whole())));
			// Dropping a byte keeps the digest small
			current = new Version(this.epoch, complete(), ByteBuffer.wrap(hash).getLong() >>> Byte.SIZE);
			this.version = current;
		}
		return current;
	}

	/** Returns the sequence up to which no valid entry is missing. */
	private long complete() {
		for (long number : this.manifest) {
			if (!this.entries.containsKey(number)) {
				return number - 1;
			}
		}
		return this.sequence;
	}

	boolean isComplete() {
		return this.entries.size() == this.manifest.length;
	}

	boolean isFull() {
		return this.full;
	}

	long lacking() {
		return this.lacking;
	}

	private int bytes() {
		return this.entries.values().stream().mapToInt((entry) -> entry.encoded().length).sum();
	}

	/** Estimates the memory used by the record, in bytes. */
	public long memory() {
		return OBJECTS + 2L * this.owner.length() + (long) Long.BYTES * this.manifest.length
				+ this.entries.values().stream().mapToLong(StoredEntry::memory).sum();
	}

	private boolean isValid(long number) {
		return Arrays.binarySearch(this.manifest, number) >= 0;
	}

}
