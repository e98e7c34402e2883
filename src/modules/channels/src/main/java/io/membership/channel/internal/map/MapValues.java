package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the values of a map: when they arrive, and again if the garbage collector has
 * taken one. That runs application code, so the caller must hold no lock and must not be
 * the event loop. Thread-safe.
 */
final class MapValues {

	private static final Logger logger = LoggerFactory.getLogger(MapValues.class);

	private final AtomicLong undecodableCount = new AtomicLong();

	private final RateLimit warningLimit = new RateLimit(Duration.ofMinutes(1));

	private final String name;

	private final ValueCodec codec;

	private final MapMemory memory;

	private final MapClock clock;

	MapValues(String name, ValueCodec codec, MapMemory memory, MapClock clock) {
		this.name = name;
		this.codec = codec;
		this.memory = memory;
		this.clock = clock;
	}

	long undecodableCount() {
		return this.undecodableCount.get();
	}

	/** Returns an entry that is not stored yet, with the object for its bytes. */
	MapEntry attach(MapEntry entry, Object decoded) {
		if (this.codec.type() == String.class && decoded instanceof String text
				&& MapEntry.isLossless(text, Objects.requireNonNull(entry.encoded()))) {
			return entry.withText(text);
		}
		entry.setValue(decoded, !this.memory.isAlmostEmpty());
		return entry;
	}

	/** Returns the entry of a peer as it is stored. */
	MapEntry decodeReceived(MapEntry entry) {
		byte[] encoded = entry.encoded();
		try {
			return (encoded != null) ? attach(entry, this.codec.decode(encoded)) : entry;
		}
		catch (Exception | LinkageError | StackOverflowError ex) {
			this.undecodableCount.incrementAndGet();
			if (this.warningLimit.tryAcquire(this.clock.nanoTime())) {
				logger.warn(
						"Map {} cannot decode a value, so reading it fails on this member until it is replaced. "
								+ "The value is still passed on to other members: {}",
						this.name, SafeText.describe(ex));
			}
			entry.setUndecodable(null);
			return entry;
		}
	}

	/**
	 * Returns the object of an entry that is not a tombstone.
	 * @throws IllegalStateException if it cannot be decoded
	 */
	Object read(MapEntry entry) {
		Object value = entry.value();
		return (value != null) ? value : decodeAgain(entry);
	}

	private Object decodeAgain(MapEntry entry) {
		try {
			Object value = this.codec.decode(Objects.requireNonNull(entry.encoded()));
			if (!entry.isUndecodable()) {
				entry.setValue(value, !this.memory.isAlmostEmpty());
			}
			return value;
		}
		catch (Exception | LinkageError | StackOverflowError ex) {
			throw new IllegalStateException("The value of key '" + SafeText.of(entry.key()) + "' in map '" + this.name
					+ "' cannot be decoded as " + this.codec.type().getTypeName()
					+ ". Replace or remove it, or use a type that can read it", SafeText.printable(ex));
		}
	}

}
