package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

import io.membership.bus.MessageChannel;
import org.jspecify.annotations.Nullable;

/** What a process has received and sent on the message channel. */
final class Mail implements MessageChannel.Receiver {

	private final Set<String> messages = new HashSet<>();

	private @Nullable String repeated;

	@Override
	public void received(String member, byte[] content) {
		String text = new String(content, StandardCharsets.UTF_8);
		if (!this.messages.add(text)) {
			this.repeated = text;
		}
	}

	@Override
	public void lost(String member, long count) {
		// rightly, after a long fault
	}

	/** Notes a message of this process, which it does not receive. */
	byte[] sent(String text) {
		this.messages.add(text);
		return text.getBytes(StandardCharsets.UTF_8);
	}

	boolean contains(String text) {
		return this.messages.contains(text);
	}

	/** A message that has arrived twice, if there is one. */
	@Nullable String repeated() {
		return this.repeated;
	}

}
