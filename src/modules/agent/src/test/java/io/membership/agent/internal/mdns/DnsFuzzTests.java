package io.membership.agent.internal.mdns;

import java.util.stream.Stream;

import io.membership.testing.Allocations;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as an answer to a question of multicast DNS. */
@Tag("ci")
class DnsFuzzTests {

	static Stream<byte[]> answers() {
		return Stream.of(MdnsTests.SERF, MdnsTests.JMDNS);
	}

	@MethodSource("answers")
	@Property
	void anyAnswer(byte[] packet) {
		assertThat(Allocations.of(() -> DnsMessage.decodeResponse(packet, packet.length)))
			.isLessThan(1024L * packet.length + 64 * 1024);
		assertThat(DnsMessage.decodeResponse(packet, packet.length).services()).allMatch(
				(service) -> service.port() >= 0 && service.port() <= 65535 && service.instance().length() < 1024);
	}

}
