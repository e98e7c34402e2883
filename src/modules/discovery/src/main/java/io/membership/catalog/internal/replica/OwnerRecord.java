package io.membership.catalog.internal.replica;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

import io.membership.catalog.ServiceEntry;
import io.membership.internal.spi.StableHash;
import org.jspecify.annotations.Nullable;

/**
 * The locally known services of one owner. Merging is a CRDT join, so the order and
 * duplication of updates do not matter: the higher epoch wins, the higher sequence within
 * an epoch decides which entries are valid, and valid entries are collected from all
 * updates. Conflicting updates, which the owner cannot have published, are resolved by
 * byte order so that all members agree until the owner corrects them. Confined to the
 * event loop.
 * <p>
 * An entry for which there is no room is <em>omitted</em>. It counts as known, so
 * anti-entropy does not fetch it again until {@link #clearOmittedMarks()} is called.
 */
public final class OwnerRecord {

	/**
	 * The version of a record, which members compare to detect differences.
	 *
	 * @param epoch identifies the run of the owner
	 * @param completeSequence the latest sequence that is completely known
	 * @param hash hash of the whole record
	 */
	public record Version(long epoch, long completeSequence, long hash) {

		/** The version of a record that a member does not have. */
		static final Version NONE = new Version(-1, 0, -1);

		/**
		 * Replaces the hash of a record with omitted entries, which is not comparable.
		 */
		static final long PARTIAL_RECORD_HASH = 0;

	}

	/** Estimated size of an empty record, excluding the name. */
	private static final int OVERHEAD_BYTES = 500;

	/** Marks an entry that exceeds the limit of its owner, regardless of free memory. */
	private static final int TOO_LARGE_MARKER = Integer.MAX_VALUE;

	private final String owner;

	/** The entries of the manifest that this member holds, by sequence number. */
	private final TreeMap<Long, StoredEntry> entries = new TreeMap<>();

	private long[] manifest = {};

	/**
	 * Parallel to {@link #manifest}: the estimated memory of an omitted entry,
	 * {@link #TOO_LARGE_MARKER}, or 0 if the entry is not omitted.
	 */
	private int[] omittedEntryBytes = {};

	private long epoch;

	private long sequence;

	private long entryMemoryBytes;

	private @Nullable Version cachedVersion;

	public OwnerRecord(String owner, long epoch) {
		this.owner = owner;
		this.epoch = epoch;
	}

	/**
	 * Merges an update.
	 * @param update the update
	 * @param maxBytes maximum encoded size of all entries; those beyond it are omitted.
	 * The manifest is always applied, so that no service outlives its deregistration
	 * @return whether the update changed the record
	 */
	public boolean merge(OwnerUpdate update, int maxBytes) {
		if (update.epoch() < this.epoch) {
			return false;
		}
		boolean changed = update.epoch() > this.epoch;
		if (changed) {
			this.epoch = update.epoch();
			this.sequence = 0;
			setManifest(new long[0]);
		}
		if (update.sequence() > this.sequence
				|| (update.sequence() == this.sequence && Arrays.compare(update.manifest(), this.manifest) > 0)) {
			this.sequence = update.sequence();
			setManifest(update.manifest());
			changed = true;
		}
		int bytes = this.entries.values().stream().mapToInt((entry) -> entry.encoded().length).sum();
		for (StoredEntry entry : update.entries()) {
			int index = manifestIndexOf(entry.sequenceNumber());
			StoredEntry known = this.entries.get(entry.sequenceNumber());
			if (index < 0 || this.omittedEntryBytes[index] > 0
					|| (known != null && Arrays.compareUnsigned(entry.encoded(), known.encoded()) <= 0)) {
				continue;
			}
			int more = entry.encoded().length - ((known != null) ? known.encoded().length : 0);
			if (bytes + more <= maxBytes) {
				bytes += more;
				this.entries.put(entry.sequenceNumber(), entry);
				changed = true;
			}
			else if (known == null) {
				this.omittedEntryBytes[index] = TOO_LARGE_MARKER;
				changed = true;
			}
		}
		return changed && refreshDerivedState();
	}

	private void setManifest(long[] numbers) {
		int[] kept = new int[numbers.length];
		for (int i = 0; i < numbers.length; i++) {
			int index = manifestIndexOf(numbers[i]);
			// Clear TOO_LARGE_MARKER, because the entry may fit with the new manifest.
			kept[i] = (index >= 0 && this.omittedEntryBytes[index] != TOO_LARGE_MARKER) ? this.omittedEntryBytes[index]
					: 0;
		}
		this.manifest = numbers;
		this.omittedEntryBytes = kept;
		this.entries.keySet().removeIf((number) -> manifestIndexOf(number) < 0);
	}

	/** Updates the derived values after a change, and returns {@code true}. */
	private boolean refreshDerivedState() {
		this.cachedVersion = null;
		this.entryMemoryBytes = this.entries.values().stream().mapToLong(StoredEntry::estimatedMemoryBytes).sum();
		return true;
	}

	/** Evicts the entry of a service; returns whether there was one. */
	boolean evictEntry(String id) {
		for (StoredEntry stored : this.entries.values()) {
			if (stored.entry().service().id().equals(id)) {
				this.omittedEntryBytes[manifestIndexOf(stored.sequenceNumber())] = stored.estimatedMemoryBytes();
			}
		}
		return removeByServiceId(id) && refreshDerivedState();
	}

	/** Makes the omitted entries count as missing, so that they are fetched again. */
	boolean clearOmittedMarks() {
		Arrays.fill(this.omittedEntryBytes, 0);
		return refreshDerivedState();
	}

	/** Publishes an entry. Called only on the owner. Returns the update to broadcast. */
	public OwnerUpdate put(ServiceEntry entry, byte[] encoded) {
		removeByServiceId(entry.service().id());
		this.sequence++;
		StoredEntry stored = new StoredEntry(this.sequence, encoded, entry);
		this.entries.put(stored.sequenceNumber(), stored);
		return commitLocalChange(List.of(stored));
	}

	/** Withdraws an entry. Called only on the owner. */
	OwnerUpdate remove(String id) {
		removeByServiceId(id);
		this.sequence++;
		return commitLocalChange(List.of());
	}

	/** Starts a new epoch with the same entries. Called only on the owner. */
	public void supersedeEpoch(long seenEpoch) {
		this.epoch = seenEpoch + 1;
		this.cachedVersion = null;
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
					StoredEntry published = this.entries.get(entry.sequenceNumber());
					return published != null && !Arrays.equals(published.encoded(), entry.encoded());
				});
	}

	private OwnerUpdate commitLocalChange(List<StoredEntry> updated) {
		setManifest(this.entries.keySet().stream().mapToLong(Long::longValue).toArray());
		refreshDerivedState();
		return new OwnerUpdate(this.owner, this.epoch, this.sequence, this.manifest, updated);
	}

	private boolean removeByServiceId(String id) {
		return this.entries.values().removeIf((stored) -> stored.entry().service().id().equals(id));
	}

	public OwnerUpdate toFullUpdate() {
		return updateSince(0);
	}

	private OwnerUpdate updateSince(long complete) {
		return new OwnerUpdate(this.owner, this.epoch, this.sequence, this.manifest,
				new ArrayList<>(this.entries.tailMap(complete, false).values()));
	}

	/**
	 * Returns the part that is missing at a replica that has another version of this
	 * record; {@code null} if nothing is missing. If both are complete up to the same
	 * sequence but differ, one of them holds data that the owner did not publish. Sending
	 * the whole record makes them converge, and lets the owner detect the conflict.
	 */
	public @Nullable OwnerUpdate updateSince(Version remote) {
		if (remote.epoch() < this.epoch) {
			return toFullUpdate();
		}
		if (remote.epoch() > this.epoch || remote.completeSequence() > this.sequence || remote.equals(version())) {
			return null;
		}
		if (remote.hash() == Version.PARTIAL_RECORD_HASH || version().hash() == Version.PARTIAL_RECORD_HASH) {
			return (remote.completeSequence() < this.sequence) ? updateSince(remote.completeSequence()) : null;
		}
		return (remote.completeSequence() == version().completeSequence()) ? toFullUpdate()
				: updateSince(remote.completeSequence());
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

	StoredEntry newestEntry() {
		return this.entries.lastEntry().getValue();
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
		Version current = this.cachedVersion;
		if (current == null) {
			current = new Version(this.epoch, highestCompleteSequence(),
					(omittedEntryCount() > 0) ? Version.PARTIAL_RECORD_HASH : computeHash());
			this.cachedVersion = current;
		}
		return current;
	}

	private long computeHash() {
		// Dropping a byte keeps the digest small.
		return ByteBuffer.wrap(StableHash.sha256(OwnerUpdate.encode(List.of(toFullUpdate())))).getLong() >>> Byte.SIZE;
	}

	/** Returns the sequence up to which every valid entry is known or omitted. */
	private long highestCompleteSequence() {
		for (int i = 0; i < this.manifest.length; i++) {
			if (this.omittedEntryBytes[i] == 0 && !this.entries.containsKey(this.manifest[i])) {
				return this.manifest[i] - 1;
			}
		}
		return this.sequence;
	}

	boolean isComplete() {
		return this.entries.size() + omittedEntryCount() == this.manifest.length;
	}

	int omittedEntryCount() {
		return (int) Arrays.stream(this.omittedEntryBytes).filter((bytes) -> bytes > 0).count();
	}

	long omittedMemoryBytes() {
		return Arrays.stream(this.omittedEntryBytes).asLongStream().sum();
	}

	public long estimatedMemoryBytes() {
		return OVERHEAD_BYTES + 2L * this.owner.length() + (long) (Long.BYTES + Integer.BYTES) * this.manifest.length
				+ this.entryMemoryBytes;
	}

	private int manifestIndexOf(long number) {
		return Arrays.binarySearch(this.manifest, number);
	}

}
