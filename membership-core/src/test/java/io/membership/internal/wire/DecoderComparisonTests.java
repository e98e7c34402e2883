package io.membership.internal.wire;

import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.membership.internal.runtime.DropReason;
import io.membership.testing.GoDecoder;
import io.membership.testing.RequiresGoMemberlist;
import io.membership.testing.Variations;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives variations of real packets to the decoder of the Go memberlist and to ours. Both
 * must read the same messages with the same fields, and refuse the same parts, except for
 * the {@link Difference}s. {@code -Dproperty.tries=1000000} compares more packets.
 */
@RequiresGoMemberlist
class DecoderComparisonTests {

	private static final int BATCH = 100;

	private static final int MAX_SHOWN = 20;

	/** First bytes of lengths with 32 bits. */
	private static final String WIDE_LENGTHS = "\u00c6\u00c9\u00db\u00dd\u00df";

	/** Where the decoders differ, and why ours does not follow. */
	private enum Difference {

		/** An empty part, or more than 127 parts, ends the process of the Go member. */
		GO_CRASHES {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return theirs.endsWith("panic") && ours.contains("refused");
			}
		},

		/** Go does not know the extension message, and is never sent one. */
		EXTENSION {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return ours.contains(MessageType.EXTENSION.code() + ":") && theirs.contains("refused");
			}
		},

		/** We count a packet without any message as refused; Go ignores it silently. */
		NO_MESSAGE {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return theirs.isEmpty() && ours.equals("refused EMPTY");
			}
		},

		/** Go computes the length of the table of more than 127 parts in one byte. */
		MANY_PARTS {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return ours.contains("COMPOUND_TRUNCATED") && packet[1] < 0;
			}
		},

		/** Go unpacks layers in any order and depth, which no sender needs. */
		NESTED_LAYERS {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return ours.contains("NESTING");
			}
		},

		/** go-msgpack 0.5 takes a negative number for text of 64 to 95 bytes. */
		NUMBER_AS_TEXT {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return ours.contains("MALFORMED") && count(packet, 0xe0, 0xff) > 0;
			}
		},

		/**
		 * Go decodes also the fields that it does not know, and fails at a map that has a
		 * key twice, or a map as a key.
		 */
		UNKNOWN_FIELD {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return theirs.contains("refused") && !ours.contains("refused")
						&& count(packet, 0x81, 0x8f) > ours.split(" ").length;
			}
		},

		/** go-msgpack 0.5 does not know the format of bytes of its later versions. */
		BYTES_AS_TEXT {
			@Override
			boolean explains(byte[] packet, String ours, String theirs) {
				return theirs.contains("refused") && count(packet, 0xc4, 0xc6) > 0;
			}
		};

		abstract boolean explains(byte[] packet, String ours, String theirs);

		/** Counts the bytes in a range. */
		private static int count(byte[] packet, int from, int to) {
			int count = 0;
			for (byte each : packet) {
				count += ((each & 0xff) >= from && (each & 0xff) <= to) ? 1 : 0;
			}
			return count;
		}

	}

	@Test
	void theDecoderReadsAnyPacketTheSameWayAsMemberlist() {
		List<byte[]> seeds = DecoderFuzzTests.packets().toList();
		Random random = new Random(1);
		int tries = Integer.getInteger("property.tries", 5000);
		List<String> unexplained = new ArrayList<>();
		try (GoDecoder decoder = GoDecoder.start()) {
			for (int done = 0; done < tries && unexplained.size() < MAX_SHOWN; done += BATCH) {
				List<byte[]> batch = Stream
					.generate(() -> Variations.of(seeds.get(random.nextInt(seeds.size())), random))
					.filter((packet) -> !exhaustsGo(packet))
					.limit(BATCH)
					.toList();
				List<String> answers = decoder.decode(batch);
				for (int i = 0; i < batch.size(); i++) {
					byte[] packet = batch.get(i);
					String ours = decode(packet);
					if (!isExplained(packet, ours, answers.get(i))) {
						unexplained.add("%s%n  ours: %s%n  Go:   %s".formatted(HexFormat.of().formatHex(packet), ours,
								answers.get(i)));
					}
				}
			}
		}
		assertThat(unexplained).isEmpty();
	}

	private static boolean isExplained(byte[] packet, String ours, String theirs) {
		return ours.replaceAll("refused \\w+", "refused").equals(theirs)
				|| Stream.of(Difference.values()).anyMatch((difference) -> difference.explains(packet, ours, theirs));
	}

	/** Whether Go would allocate gigabytes because a malformed packet declares them. */
	private static boolean exhaustsGo(byte[] packet) {
		for (int i = 0; i < packet.length - 1; i++) {
			if (WIDE_LENGTHS.indexOf(packet[i] & 0xff) >= 0 && packet[i + 1] != 0) {
				return decode(packet).contains("refused");
			}
		}
		return false;
	}

	/** Returns the messages of a packet in the words of the Go program. */
	private static String decode(byte[] packet) {
		List<String> parts = new ArrayList<>();
		new PacketCodec(Settings.plain()).decode(packet, new PacketCodec.PacketSink() {

			@Override
			public void onMessage(Message message) {
				parts.add(message.type().code() + ":" + fields(message));
			}

			@Override
			public void onDropped(DropReason reason) {
				parts.add("refused " + reason);
			}

		});
		return String.join(" ", parts);
	}

	private static String fields(Message message) {
		return Stream.of(message.getClass().getRecordComponents())
			.filter((component) -> !List.of("extensions", "run", "exited").contains(component.getName()))
			.map((component) -> text(value(message, component)))
			.reduce((one, other) -> one + "," + other)
			.orElse("");
	}

	private static @Nullable Object value(Message message, RecordComponent component) {
		try {
			return component.getAccessor().invoke(message);
		}
		catch (ReflectiveOperationException ex) {
			throw new AssertionError(ex);
		}
	}

	private static String text(@Nullable Object value) {
		if (value instanceof String text) {
			// the decoders replace malformed characters in different ways
			return text.contains("\ufffd") ? "?" : text(text.getBytes(StandardCharsets.UTF_8));
		}
		if (value instanceof byte[] bytes) {
			return HexFormat.of().formatHex(bytes);
		}
		return (value != null) ? value.toString() : "";
	}

}
