package io.membership.wire;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import io.membership.Internal;

/**
 * The Lamport times of a push/pull, as a view of a collection of members. The codec
 * encodes it without an object for each member; the methods of {@link Map} copy it. The
 * collection must not change while it is encoded.
 *
 * @param <T> the type of the members
 */
@Internal
public final class StatusTimes<T> extends AbstractMap<String, Long> {

	private final Collection<T> members;

	private final Function<T, String> names;

	private final ToLongFunction<T> times;

	/**
	 * Creates a view.
	 * @param members the members, each with another name
	 * @param names returns the name of a member
	 * @param times returns its Lamport time, unsigned
	 */
	public StatusTimes(Collection<T> members, Function<T, String> names, ToLongFunction<T> times) {
		this.members = members;
		this.names = names;
		this.times = times;
	}

	/** Returns the form of the times; it reads only those that a filter accepts. */
	static Form<Map<String, Long>> form(Filter filter) {
		return new Form.OfFunctions<>(Map.of(), Map::isEmpty, (in) -> read(in, filter), (map) -> of(map).encodedSize(),
				(buf, at, map) -> of(map).write(buf, at));
	}

	private static StatusTimes<?> of(Map<String, Long> map) {
		return (map instanceof StatusTimes<?> view) ? view
				: new StatusTimes<>(map.entrySet(), Entry::getKey, Entry::getValue);
	}

	/** Of equal names, the last accepted one wins. */
	private static Map<String, Long> read(MsgpackReader in, Filter filter) throws WireException {
		Map<String, Long> accepted = new LinkedHashMap<>();
		TextView view = new TextView();
		for (int left = in.entries(MsgpackType.MAP); left > 0; left--) {
			CharSequence name = in.text(view);
			long time = in.skippedNil() ? 0 : in.unsigned64();
			if (filter.accepts(name, time)) {
				accepted.put(name.toString(), time);
			}
		}
		return Collections.unmodifiableMap(accepted);
	}

	private int encodedSize() {
		int size = MsgpackOutput.headerSize(size());
		for (T member : this.members) {
			size += MsgpackOutput.textSize(this.names.apply(member))
					+ MsgpackOutput.unsigned64Size(this.times.applyAsLong(member));
		}
		return size;
	}

	private int write(byte[] buf, int at) {
		int next = MsgpackOutput.mapHeader(buf, at, size());
		for (T member : this.members) {
			next = MsgpackOutput.text(buf, next, this.names.apply(member));
			next = MsgpackOutput.unsigned64(buf, next, this.times.applyAsLong(member));
		}
		return next;
	}

	@Override
	public int size() {
		return this.members.size();
	}

	@Override
	public Set<Entry<String, Long>> entrySet() {
		Map<String, Long> copy = new LinkedHashMap<>();
		this.members.forEach((member) -> copy.put(this.names.apply(member), this.times.applyAsLong(member)));
		return Collections.unmodifiableMap(copy).entrySet();
	}

	/** Chooses the times that the decoder keeps. The others leave no garbage. */
	@FunctionalInterface
	public interface Filter {

		/**
		 * Returns whether to keep a time.
		 * @param name the name of a member; untrusted, and valid only during this call
		 * @param time its Lamport time, unsigned
		 * @return whether the decoded state contains it
		 */
		boolean accepts(CharSequence name, long time);

	}

}
