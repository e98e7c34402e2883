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
 * The services of one owner as known here. Merging is a join: the larger epoch wins;
 * within an epoch the larger sequence decides which entries are valid; valid entries are
 * collected from all updates. So the order of updates does not matter, and duplicates
 * change nothing. Of two updates that contradict each other, which their owner cannot
 * have published, the larger bytes win: all members agree until the owner corrects them.
 * Event-loop only.
 */
public final class OwnerRecord {

	/**
	 * The version of a record, by which members find out that theirs differ.
	 *
	 * @param epoch the life of the owner
	 * @param complete the latest sequence that is completely known
	 * @param hash hash of the whole record
	 */
	public record Version(long epoch, long complete, long hash) {

		/** The version of a record that a member does not have. */
		static final Version NONE = new Version(-1, 0, -1);

	}

	/** An empty record, without its name. */
	private static final int OBJECTS = 300;

	private final String owner;

	/** Known valid entries by number. */
	private final TreeMap<Long, StoredEntry> entries = new TreeMap<>();

	private long[] manifest = {};

	private long epoch;

	private long sequence;

	/** Whether the latest update had an entry for which there was no room. */
	private boolean full;

	/** The memory that this entry and others lacked. */
	private long lacking;

	private @Nullable Version version;

	public OwnerRecord(String owner, long epoch) {
		this.owner = owner;
		this.epoch = epoch;
	}

	/**
	 * Merges an update.
	 * @param update the update
	 * @param maxBytes most encoded bytes of all entries
	 * @param maxMemory most bytes of memory for the record. Entries over a limit are left
	 * out, and {@link #isFull()} reports this; the manifest always counts, so that no
	 * service outlives its deregistration
	 * @return whether the update changed the record
	 */
	public boolean merge(OwnerUpdate update, int maxBytes, long maxMemory) {
		this.full = false;
		this.lacking = 0;
		if (update.epoch() < this.epoch) {
			return false;
		}
		boolean news = false;
		if (update.epoch() > this.epoch) {
			this.epoch = update.epoch();
			this.sequence = 0;
			this.manifest = new long[0];
			this.entries.clear();
			news = true;
		}
		if (update.sequence() > this.sequence
				|| (update.sequence() == this.sequence && Arrays.compare(update.manifest(), this.manifest) > 0)) {
			this.sequence = update.sequence();
			this.manifest = update.manifest();
			this.entries.keySet().removeIf((number) -> !isValid(number));
			news = true;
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
			news = true;
		}
		if (news) {
			this.version = null;
		}
		return news;
	}

	/**
	 * Forgets the latest entries until the record takes no more than some memory.
	 * @return whether it has forgotten any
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

	/** Publishes an entry; only at its owner. Returns the update to broadcast. */
	public OwnerUpdate put(ServiceEntry entry, byte[] encoded) {
		removeId(entry.service().id());
		this.sequence++;
		StoredEntry stored = new StoredEntry(this.sequence, encoded, entry);
		this.entries.put(stored.number(), stored);
		return changed(List.of(stored));
	}

	/** Withdraws an entry; only at its owner. */
	OwnerUpdate remove(String id) {
		removeId(id);
		this.sequence++;
		return changed(List.of());
	}

	/** Starts a new epoch with the same entries; only at its owner. */
	public void outbid(long heardEpoch) {
		this.epoch = heardEpoch + 1;
		this.version = null;
	}

	/**
	 * Returns whether an update claims what the owner, who keeps this record, has not
	 * said: other members may believe it until the owner outbids it.
	 */
	public boolean isContradictedBy(OwnerUpdate update) {
		if (update.epoch() != this.epoch || update.sequence() > this.sequence) {
			return update.epoch() >= this.epoch;
		}
		return (update.sequence() == this.sequence && !Arrays.equals(update.manifest(), this.manifest))
				|| update.entries().stream().anyMatch((entry) -> {
					StoredEntry said = this.entries.get(entry.number());
					return said != null && !Arrays.equals(said.encoded(), entry.encoded());
				});
	}

	private OwnerUpdate changed(List<StoredEntry> told) {
		this.manifest = this.entries.keySet().stream().mapToLong(Long::longValue).toArray();
		this.version = null;
		return new OwnerUpdate(this.owner, this.epoch, this.sequence, this.manifest, told);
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
	 * sequence but not equal, one of them holds what the owner has not published. The
	 * whole record then makes them equal, and the owner notices when it is one of the
	 * two.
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
			// a byte less keeps the number short in a digest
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

	/** Returns about how many bytes of memory the record takes. */
	public long memory() {
		return OBJECTS + 2L * this.owner.length() + (long) Long.BYTES * this.manifest.length
				+ this.entries.values().stream().mapToLong(StoredEntry::memory).sum();
	}

	private boolean isValid(long number) {
		return Arrays.binarySearch(this.manifest, number) >= 0;
	}

}
