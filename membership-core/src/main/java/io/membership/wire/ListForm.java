package io.membership.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The form of a list.
 *
 * @param <E> the type of the elements
 * @param element the form of the elements
 */
record ListForm<E extends @Nullable Object>(Form<E> element) implements Form<List<E>> {

	@Override
	public List<E> zero() {
		return List.of();
	}

	@Override
	public boolean isEmpty(List<E> list) {
		return list.isEmpty();
	}

	/** The list grows with the elements read, not by the declared count. */
	@Override
	public List<E> read(MsgpackReader in) throws WireException {
		int entries = in.entries(MsgpackType.ARRAY);
		if (entries == 0) {
			return List.of();
		}
		List<E> list = new ArrayList<>();
		for (int i = 0; i < entries; i++) {
			list.add(in.read(this.element));
		}
		return Collections.unmodifiableList(list);
	}

	@Override
	public int size(List<E> list) {
		int size = MsgpackOutput.headerSize(list.size());
		for (E value : list) {
			size += this.element.size(value);
		}
		return size;
	}

	@Override
	public int write(byte[] buf, int at, List<E> list) {
		int next = MsgpackOutput.arrayHeader(buf, at, list.size());
		for (E value : list) {
			next = this.element.write(buf, next, value);
		}
		return next;
	}

}
