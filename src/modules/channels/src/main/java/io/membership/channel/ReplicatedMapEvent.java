package io.membership.channel;

import io.membership.spring.internal.spi.ModuleEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/**
 * Published when a key of a {@link ReplicatedMap} has changed on this member, which
 * includes the entries that it fetches or loads at startup. A listener of
 * {@code ReplicatedMapEvent<Flag>} receives the events of all maps of that value type.
 * <p>
 * The events of a map are published one at a time and in order, on a thread that may
 * block and may use the map. If the listeners fall behind, the waiting changes of a key
 * are merged into their net effect. A value that this member cannot decode causes no
 * event, so the old value of the next one is the last that it could decode.
 * <p>
 * Events begin when the context is refreshed. The application becomes ready when the
 * listeners have processed the entries that were fetched or loaded at startup, or after a
 * minute, so a listener must not wait for readiness.
 *
 * @param <V> the type of the values
 * @since 0.1.0
 */
@ModuleEvent
@SuppressWarnings("serial") // The event is local, and its values need not be
							// serializable.
public final class ReplicatedMapEvent<V> extends ApplicationEvent implements ResolvableTypeProvider {

	/** The kinds of change. */
	public enum Kind {

		/** The key had no value. */
		ADDED,
		/** The value was replaced, possibly by an equal one. */
		UPDATED,
		/** The key was removed. */
		REMOVED,
		/** The time to live has passed. */
		EXPIRED

	}

	private final ResolvableType valueType;

	private final String key;

	private final @Nullable V oldValue;

	private final @Nullable V newValue;

	private final Kind kind;

	private final boolean local;

	/**
	 * Creates an event, for example to test a listener.
	 * @param mapName the name of the map
	 * @param valueType the type of its values
	 * @param key the key
	 * @param oldValue the previous value, if any
	 * @param newValue the new value, if any
	 * @param kind the kind of change
	 * @param local whether this member made the change
	 */
	public ReplicatedMapEvent(String mapName, ResolvableType valueType, String key, @Nullable V oldValue,
			@Nullable V newValue, Kind kind, boolean local) {
		super(mapName);
		this.valueType = valueType;
		this.key = key;
		this.oldValue = oldValue;
		this.newValue = newValue;
		this.kind = kind;
		this.local = local;
	}

	/**
	 * Returns the name of the map.
	 * @return the name
	 */
	public String mapName() {
		return (String) getSource();
	}

	/**
	 * Returns the key that has changed.
	 * @return the key
	 */
	public String key() {
		return this.key;
	}

	/**
	 * Returns the value before the change.
	 * @return the value; {@code null} if the key was added
	 */
	public @Nullable V oldValue() {
		return this.oldValue;
	}

	/**
	 * Returns the value after the change.
	 * @return the value; {@code null} if the key was removed or has expired
	 */
	public @Nullable V newValue() {
		return this.newValue;
	}

	/**
	 * Returns the kind of change.
	 * @return the kind
	 */
	public Kind kind() {
		return this.kind;
	}

	/**
	 * Returns whether the change is a {@code put} or {@code remove} of this member.
	 * @return {@code false} for another member's write, a loaded entry and an expiry
	 */
	public boolean isLocal() {
		return this.local;
	}

	@Override
	public ResolvableType getResolvableType() {
		return ResolvableType.forClassWithGenerics(ReplicatedMapEvent.class, this.valueType);
	}

	@Override
	public String toString() {
		return "ReplicatedMapEvent[" + mapName() + ", " + this.kind + "]";
	}

}
