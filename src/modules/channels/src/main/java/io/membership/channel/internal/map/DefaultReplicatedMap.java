package io.membership.channel.internal.map;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.StateChannel;
import io.membership.internal.spi.StableHash;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The typed view of a {@link MapTable}: checks and encodes writes, and broadcasts them.
 *
 * @param <V> the type of the values
 */
final class DefaultReplicatedMap<V> implements ReplicatedMap<V> {

	private static final Duration MAX_TIME_TO_LIVE = Duration.ofMillis(MapEntry.MAX_DURATION_MILLIS);

	private final Map<String, V> view;

	private final String name;

	private final ValueCodec codec;

	private final MapState state;

	private final MapTable table;

	private final StateChannel channel;

	private final MapOutbox outbox;

	private final MapClock clock;

	private final MapGuard guard;

	private final IntSupplier writer;

	DefaultReplicatedMap(String name, ValueCodec codec, MapState state, StateChannel channel, MapOutbox outbox,
			MapClock clock, MapGuard guard, IntSupplier writer) {
		this.name = name;
		this.codec = codec;
		this.state = state;
		this.table = state.table();
		this.channel = channel;
		this.outbox = outbox;
		this.clock = clock;
		this.guard = guard;
		this.writer = writer;
		this.view = Collections
			.unmodifiableMap(new MapView<>(this.table, state.values(), () -> guard.beforeRead(name, channel)));
		// A time to live starts on arrival. Without the writer's tombstone, a write
		// delayed by a pause or a partition would appear after its end, and stay.
		this.table.onTombstone((tombstone) -> {
			if (tombstone.writer() == writer.getAsInt() || tombstone.key().equals(MapTable.HORIZON_KEY)) {
				outbox.add(tombstone);
			}
		});
	}

	@Override
	public @Nullable V get(String key) {
		requireKey(key);
		return this.view.get(key);
	}

	@Override
	public void put(String key, V value) {
		send(this.table.put(createEntry(key, value, MapEntry.NEVER, false)));
	}

	@Override
	public void put(String key, V value, Duration timeToLive) {
		Assert.isTrue(timeToLive != null && timeToLive.compareTo(Duration.ZERO) > 0,
				() -> "The time to live in map '" + this.name + "' must be positive, but is " + timeToLive);
		long deadline = (timeToLive.compareTo(MAX_TIME_TO_LIVE) < 0)
				? this.clock.millis() + Math.max(1, timeToLive.toMillis()) : MapEntry.NEVER;
		send(this.table.put(createEntry(key, value, deadline, false)));
	}

	@Override
	public void remove(String key) {
		requireKey(key);
		byte[] keyBytes = MapEntry.utf8(key);
		// No member can hold a key that put refuses.
		if (keyBytes.length <= MapEntry.MAX_BYTES && isWellFormed(key, keyBytes)) {
			send(this.table.remove(key, this.writer.getAsInt()));
		}
	}

	private void send(MapEntry write) {
		this.outbox.add(write);
		this.guard.afterWrite(this.name);
	}

	@Override
	public Map<String, V> asMap() {
		return this.view;
	}

	@Override
	public CompletableFuture<@Nullable Void> flush() {
		this.outbox.send();
		return this.channel.flush();
	}

	/** Adds the entries of a loader, and announces that the map needs no other. */
	void load(Map<String, V> initial) {
		initial.forEach((key, value) -> {
			MapEntry entry = createEntry(key, value, MapEntry.NEVER, true);
			if (this.table.load(entry)) {
				this.outbox.add(entry);
			}
		});
		this.outbox.send();
		this.state.markLoaded();
		this.channel.broadcast(this.state.header().toByteArray());
	}

	private MapEntry createEntry(String key, V value, long deadline, boolean loaded) {
		requireKey(key);
		Assert.notNull(value, () -> "A value of map '" + this.name + "' must not be null. Remove the key instead");
		byte[] keyBytes = MapEntry.utf8(key);
		Assert.isTrue(isWellFormed(key, keyBytes),
				() -> "A key of map '" + this.name + "' must not contain an unpaired surrogate or be the reserved key");
		byte[] encoded = this.codec.encode(value);
		long size = (long) keyBytes.length + encoded.length;
		Assert.isTrue(size <= MapEntry.MAX_BYTES, () -> "A key and a value of " + size + " bytes are over the limit of "
				+ MapEntry.MAX_BYTES + " bytes for an entry of map '" + this.name + "'. Split the value");
		Object copy = this.codec.decode(encoded);
		String change = RoundTrip.findChange(value, copy, this.codec.type());
		Assert.isNull(change, () -> change + " from map '" + this.name + "'. Declare the exact class of the values and "
				+ "their fields, or annotate their base type with @JsonTypeInfo and @JsonSubTypes");
		// Loaders that disagree choose the same winner, and those that agree send
		// nothing.
		int tieBreak = loaded ? ByteBuffer.wrap(StableHash.sha256(encoded)).getInt() : this.writer.getAsInt();
		return this.state.values().attach(new MapEntry(key, 0, tieBreak, deadline, (int) size, encoded, null), copy);
	}

	private void requireKey(String key) {
		if (key == null) {
			throw new IllegalArgumentException("A key of map '" + this.name + "' must not be null");
		}
	}

	private static boolean isWellFormed(String key, byte[] keyBytes) {
		return key.equals(new String(keyBytes, StandardCharsets.UTF_8)) && !key.equals(MapTable.HORIZON_KEY);
	}

}
