package io.membership.wire;

import java.util.Map;

/**
 * The form of a map with text as keys, in the order of the map. It visits the entries
 * with {@link Map#forEach}, for which a view of a map needs no object for each entry.
 *
 * @param <E> the type of the values
 * @param element the form of the values
 */
record MapForm<E>(Form<E> element) implements Form<Map<String, E>> {

	@Override
	public Map<String, E> zero() {
		return Map.of();
	}

	@Override
	public boolean isEmpty(Map<String, E> map) {
		return map.isEmpty();
	}

	@Override
	public Map<String, E> read(MsgpackReader in) throws WireException {
		return in.map(this.element);
	}

	@Override
	public int size(Map<String, E> map) {
		int[] size = { MsgpackOutput.headerSize(map.size()) };
		map.forEach((key, value) -> size[0] += MsgpackOutput.textSize(key) + this.element.size(value));
		return size[0];
	}

	@Override
	public int write(byte[] buf, int at, Map<String, E> map) {
		int[] next = { MsgpackOutput.mapHeader(buf, at, map.size()) };
		map.forEach((key, value) -> next[0] = this.element.write(buf, MsgpackOutput.text(buf, next[0], key), value));
		return next[0];
	}

}
