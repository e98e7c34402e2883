package io.membership.wire;

import java.util.Collections;
import java.util.LinkedHashMap;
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

	/** The last of equal keys wins. */
	@Override
	public Map<String, E> read(MsgpackReader in) throws WireException {
		int entries = in.entries(MsgpackType.MAP);
		if (entries == 0) {
			return Map.of();
		}
		Map<String, E> map = new LinkedHashMap<>();
		for (int i = 0; i < entries; i++) {
			map.put(in.text(), in.read(this.element));
		}
		return Collections.unmodifiableMap(map);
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
