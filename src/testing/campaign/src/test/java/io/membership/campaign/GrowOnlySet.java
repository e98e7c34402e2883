package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.membership.channel.ReplicatedState;

/** A replicated set of words that only grows. */
final class GrowOnlySet implements ReplicatedState {

	private final TreeSet<String> words = new TreeSet<>();

	static byte[] encode(Collection<String> words) {
		return String.join(" ", words).getBytes(StandardCharsets.UTF_8);
	}

	TreeSet<String> all() {
		return this.words;
	}

	@Override
	public void merge(byte[] change) {
		Stream.of(new String(change, StandardCharsets.UTF_8).split(" "))
			.filter((word) -> !word.isEmpty())
			.forEach(this.words::add);
	}

	@Override
	public byte[] snapshot() {
		return encode(this.words);
	}

}
