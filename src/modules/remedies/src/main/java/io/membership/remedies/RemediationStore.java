package io.membership.remedies;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local replica of a last-writer-wins map that holds the remediation state of the
 * cluster. Versions are timestamps, so a write by a newly started member supersedes older
 * entries that it has not received yet. Confined to the event loop. The wire format is:
 * <pre>
 *  01 | key, version, value | ...
 * </pre>
 * <p>
 * The size is bounded by the number of members. Remediation states outlive membership,
 * because a member that returns after days may still be isolated: those of the
 * {@value #MAX_FORGOTTEN} most recently updated reaped members are kept for a week.
 */
final class RemediationStore implements ReplicatedState {

	/** Key of the latest pause or resume command. */
	static final String PAUSE = "pause";

	/** Key prefix of a {@link RemediationState}, followed by the member name. */
	static final String REMEDIATION = "member/";

	/** Key prefix of a {@link StoreValue.Actor}, followed by the member name. */
	static final String ACTOR = "actor/";

	/** Key prefix of a history event, followed by a slot number. */
	static final String HISTORY = "event/";

	static final int HISTORY_LENGTH = 100;

	static final int MAX_FORGOTTEN = 100;

	private static final int FORMAT = 1;

	private static final int MAX_VALUE = 8 * 1024;

	/**
	 * How far a version may be ahead of the clock. The limit advances faster than members
	 * write, so a forged entry can always be superseded.
	 */
	private static final long MAX_AHEAD = Duration.ofDays(36_500).toMillis();

	private static final long RETENTION = Duration.ofDays(7).toMillis();

	private static final Logger logger = LoggerFactory.getLogger(RemediationStore.class);

	private final NodeRuntime runtime;

	private final BiConsumer<String, StoreValue> changed;

	private final StoreEntries entries;

	private final Map<String, ClusterMember> members = new HashMap<>();

	/** Members that failed and were reaped during their remediation. */
	private final Set<String> lost = new HashSet<>();

	private @Nullable StateChannel channel;

	/**
	 * Creates an empty replica.
	 * @param runtime the event loop
	 * @param memory the memory budget; entries from peers are rejected when it is
	 * exhausted
	 * @param changed receives each new value with the key
	 */
	RemediationStore(NodeRuntime runtime, MemoryBudget.Share memory, BiConsumer<String, StoreValue> changed) {
		this.runtime = runtime;
		this.entries = new StoreEntries(memory);
		this.changed = changed;
	}

	void channel(StateChannel opened) {
		this.channel = opened;
	}

	@Nullable StoreEntry get(String key) {
		return this.entries.get(key);
	}

	/** Returns the entries whose keys start with a prefix. */
	Map<String, StoreEntry> withPrefix(String prefix) {
		return this.entries.withPrefix(prefix);
	}

	/** Returns the members that have not been reaped. */
	Collection<ClusterMember> members() {
		return this.members.values();
	}

	@Nullable ClusterMember member(String name) {
		return this.members.get(name);
	}

	/** Returns whether a member failed and was reaped during its remediation. */
	boolean isLost(String name) {
		return this.lost.contains(name);
	}

	/**
	 * Writes a value and broadcasts it.
	 * @param key the key
	 * @param least the minimum version to assign
	 * @param value the new value
	 * @param disseminated called once all members have acknowledged the write, or
	 * {@code null}
	 */
	void put(String key, long least, StoreValue value, @Nullable Runnable disseminated) {
		StoreEntry before = this.entries.get(key);
		long version = Math.max(Math.max(least, this.runtime.wallClock().toEpochMilli()),
				(before != null) ? before.version() + 1 : 1);
		StoreEntry entry = new StoreEntry(version, value, value.encode(), this.runtime.nanoTime());
		this.entries.put(key, entry);
		this.changed.accept(key, value);
		if (this.channel != null) {
			this.channel.broadcast(append(new ByteWriter().u8(FORMAT), key, entry).toByteArray());
			if (disseminated != null) {
				this.channel.flush().thenRunAsync(disseminated, this.runtime::execute);
			}
		}
	}

	@Override
	public void merge(byte[] change) {
		try {
			ByteReader in = new ByteReader(change, 0);
			int format = in.u8();
			while (format == FORMAT && !in.isAtEnd()) {
				String key = in.text(StoreValue.MAX_TEXT);
				long version = in.number();
				merge(key, version, in.bytes(MAX_VALUE));
			}
		}
		catch (WireException ex) {
			logRejected(ex);
		}
	}

	private void merge(String key, long version, byte[] encoded) {
		StoreEntry before = this.entries.get(key);
		if (version < 1 || version > this.runtime.wallClock().toEpochMilli() + MAX_AHEAD || !isValidKey(key)
				|| (before != null && !before.isSupersededBy(version, encoded))) {
			return;
		}
		try {
			StoreEntry entry = new StoreEntry(version, read(key, new ByteReader(encoded, 0)), encoded,
					this.runtime.nanoTime());
			if (!this.entries.putIfRoom(key, entry)) {
				throw new WireException(WireDrop.TOO_LARGE, "memory budget exhausted");
			}
			if (isForgotten(key)) {
				dropOldest();
			}
			if (entry.equals(this.entries.get(key))) {

				this.changed.accept(key, entry.value());
			}
		}
		catch (WireException ex) {
			logRejected(ex);
		}
	}

	private static void logRejected(WireException problem) {
		logger.atDebug()
			.addKeyValue("reason", problem.getMessage())
			.log("Rejected a remediation update: {}", problem.getMessage());
	}

	private boolean isValidKey(String key) {
		if (key.startsWith(HISTORY)) {
			return key.matches(HISTORY + "[1-9]?[0-9]");
		}
		return key.equals(PAUSE) || key.startsWith(REMEDIATION)
				|| (key.startsWith(ACTOR) && this.members.containsKey(key.substring(ACTOR.length())));
	}

	private static StoreValue read(String key, ByteReader in) throws WireException {
		if (key.startsWith(REMEDIATION)) {
			return RemediationState.read(in);
		}
		return key.startsWith(ACTOR) ? StoreValue.Actor.read(in) : StoreValue.Entry.read(in);
	}

	private static ByteWriter append(ByteWriter out, String key, StoreEntry entry) {
		return out.text(key).number(entry.version()).bytes(entry.encoded());
	}

	private boolean isForgotten(String key) {
		return key.startsWith(REMEDIATION) && !this.members.containsKey(key.substring(REMEDIATION.length()));
	}

	/** Evicts by version, so that all members evict the same entries. */
	private void dropOldest() {
		long now = this.runtime.wallClock().toEpochMilli();
		List<String> latestFirst = withPrefix(REMEDIATION).entrySet()
			.stream()
			.filter((each) -> isForgotten(each.getKey()))
			.sorted(Map.Entry.comparingByValue(Comparator.comparingLong(StoreEntry::version).reversed()))
			.map(Map.Entry::getKey)
			.toList();
		int kept = 0;
		for (String key : latestFirst) {
			StoreEntry entry = this.entries.get(key);
			if (entry != null && Math.abs(now - entry.version()) <= RETENTION && kept < MAX_FORGOTTEN) {
				kept++;
			}
			else {
				this.entries.remove(key);
			}
		}
		this.lost.removeIf((name) -> this.entries.get(REMEDIATION + name) == null);
	}

	@Override
	public byte[] snapshot() {
		dropOldest();
		ByteWriter out = new ByteWriter().u8(FORMAT);
		this.entries.forEach((key, entry) -> append(out, key, entry));
		return out.toByteArray();
	}

	@Override
	public byte[] digest() {
		dropOldest();
		ByteWriter out = new ByteWriter().u8(FORMAT);
		this.entries.forEach((key, entry) -> out.text(key).number(entry.version()).number(hash(entry)));
		return out.toByteArray();
	}

	private static long hash(StoreEntry entry) {
		return Integer.toUnsignedLong(Arrays.hashCode(entry.encoded()));
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		Map<String, List<Long>> remote = new HashMap<>();
		try {
			ByteReader in = new ByteReader(remoteDigest, 0);
			int format = in.u8();
			while (format == FORMAT && !in.isAtEnd()) {
				remote.put(in.text(StoreValue.MAX_TEXT), List.of(in.number(), in.number()));
			}
		}
		catch (WireException ex) {
			logRejected(ex);
			return null;
		}
		ByteWriter missing = new ByteWriter().u8(FORMAT);
		this.entries.forEach((key, entry) -> {
			List<Long> other = remote.getOrDefault(key, List.of(0L, 0L));
			if (entry.version() > other.get(0) || (entry.version() == other.get(0) && hash(entry) != other.get(1))) {
				append(missing, key, entry);
			}
		});
		return (missing.size() > 1) ? missing.toByteArray() : null;
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		String name = member.name();
		if (known) {
			this.members.put(name, member);
			this.lost.remove(name);
			return;
		}
		this.members.remove(name);
		this.entries.remove(ACTOR + name);
		if (!member.hasLeft()) {
			this.lost.add(name);
		}
		dropOldest();
	}

}
