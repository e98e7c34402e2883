package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

import io.membership.channel.ReplicatedState;
import org.jspecify.annotations.Nullable;

/** A state of an application: a set of words that only grows. */
final class Words implements ReplicatedState {

	private final TreeSet<String> words = new TreeSet<>();

	static byte[] encode(Collection<String> words) {
		return String.join(" ", words).getBytes(StandardCharsets.UTF_8);
	}

	TreeSet<String> all() {
		return this.words;
	}

	@Override
	public byte @Nullable [] merge(byte[] change) {
		List<String> added = List.of(new String(change, StandardCharsets.UTF_8).split(" "))
			.stream()
			.filter((word) -> !word.isEmpty() && this.words.add(word))
			.toList();
		return added.isEmpty() ? null : encode(added);
	}

	@Override
	public byte[] snapshot() {
		return encode(this.words);
	}

}
