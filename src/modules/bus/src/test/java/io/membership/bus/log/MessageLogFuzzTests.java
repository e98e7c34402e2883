package io.membership.bus.log;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.bus.log.MessageLogFormat.Head;
import io.membership.bus.log.MessageLogFormat.Message;
import io.membership.bus.log.MessageLogFormat.Source;
import io.membership.runtime.MemoryBudget;
import io.membership.testing.Allocations;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import io.membership.wire.WireException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The log of a message channel, whatever another member sends. */
class MessageLogFuzzTests {

	/** Room for a few hundred messages. */
	private static final long MEMORY = 64 * 1024;

	private static final long START = Instant.EPOCH.toEpochMilli();

	private long now;

	private MemoryBudget.Share memory = memory();

	static Stream<byte[]> messages() {
		MessageLogFuzzTests tests = new MessageLogFuzzTests();
		MessageLog log = tests.log("other");
		log.add(new byte[3]);
		log.merge(message("hostile", 5, 10));
		return Stream.of(log.snapshot(), log.digest());
	}

	@MethodSource("messages")
	@Property
	void anyBytesAreHarmless(byte[] bytes) {
		MessageLog log = log("self");
		assertThat(Allocations.of(() -> {
			refusesOrTakes(() -> log.merge(bytes));
			refusesOrTakes(() -> log.difference(bytes));
		})).isLessThan(256L * bytes.length + 64 * 1024);
		log.digest();
		MessageLog other = log("third");
		other.merge(log.snapshot());
		assertThat(other.difference(log.digest())).isNull();
	}

	@Property
	void whatOthersSendTakesNoMoreThanItsShareOfTheMemory(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		MessageLog log = log("self");
		for (int i = draw.between(0, 50); i > 0; i--) {
			log.merge(message("hostile", draw.between(1, 1L << 40), draw.between(0, 30_000)));
			this.now += Duration.ofSeconds(draw.between(0, 100)).toNanos();
			log.digest();
			assertThat(this.memory.used()).isBetween(0L, this.memory.limit());
		}
		log.close();
		assertThat(this.memory.used()).isZero();
	}

	@Test
	void numbersBehindGapsTakeNoMoreThanTheirShareOfTheMemory() {
		MessageLog log = log("self");
		for (int i = 1; i < 5000; i++) {
			log.merge(message("hostile", 2L * i, 0));
		}
		assertThat(this.memory.used()).isBetween(this.memory.limit() / 2, this.memory.limit());
		assertThat(log.merge(message("hostile", 10_001, 0))).as("a later message").isNotNull();
	}

	private MessageLog log(String self) {
		this.memory = memory();
		MessageLog log = new MessageLog(self, START, () -> this.now, this.memory, new MessageChannel.Receiver() {

			@Override
			public void received(String member, byte[] content) {
				assertThat(member).isNotEqualTo(self);
			}

			@Override
			public void lost(String member, long count) {
				assertThat(count).isPositive();
			}

		});
		for (String name : List.of("hostile", "other")) {
			log.memberChanged(new ClusterMember(name, new InetSocketAddress("10.0.0.1", 7946), Map.of(),
					MemberStatus.ALIVE, false, Instant.EPOCH, 1, new ProtocolVersions(1, 5, 2, 2, 5, 5), null), true);
		}
		return log;
	}

	private static MemoryBudget.Share memory() {
		return new MemoryBudget(20 * MEMORY).share(MemoryBudget.Use.CHANNELS);
	}

	private static byte[] message(String member, long number, int size) {
		Source source = new Source(member, START);
		return MessageLogFormat.encode(List.of(new Head(source, number)),
				List.of(new Message(source, number, 0, new byte[size])));
	}

	private static void refusesOrTakes(Runnable call) {
		try {
			call.run();
		}
		catch (IllegalArgumentException ex) {
			assertThat(ex).hasCauseInstanceOf(WireException.class);
		}
	}

}
