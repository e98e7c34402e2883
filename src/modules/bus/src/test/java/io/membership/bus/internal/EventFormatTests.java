package io.membership.bus.internal;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.RemoteEvent;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.GoldenVectors;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventFormatTests implements MessageChannel.Receiver {

	private static final String TRACE_PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

	private final EventFormat format = new EventFormat(new PayloadConverter(new JacksonPayloadCodec()));

	private final RemoteEventTypes types = new RemoteEventTypes(getClass().getClassLoader(),
			List.of(RemoteEvent.class.getPackageName()));

	@Test
	@Verifies("remote-events-format")
	void fieldsCanBeAddedAndRemoved() throws WireException {
		assertThat(decode(order("", "{\"productName\":\"tea\",\"removed\":{\"a\":[1]}}")).event())
			.isEqualTo(new Order("tea", 0, false, Optional.empty()));
	}

	@Test
	void valuesArriveUnchanged() throws WireException {
		Values values = new Values(OffsetDateTime.parse("2026-03-01T10:15:30.123456789+05:30"),
				ZonedDateTime.parse("2026-03-01T10:15:30+01:00[Europe/Paris]"), Duration.ofNanos(1),
				new BigDecimal("1.10"), ChronoUnit.DAYS);
		byte[] message = this.format.encode(values, null);
		assertThat(decode(message).event()).isEqualTo(values);
		assertThat(new String(message, StandardCharsets.UTF_8)).contains("\"DAYS\"");
	}

	@Test
	void theTraceContextMatchesItsGoldenVector() throws WireException {
		byte[] vector = GoldenVectors.bytes("remote-events", "traced");
		assertThat(this.format.encode(new ClusterRefreshEvent(), TRACE_PARENT)).isEqualTo(vector);
		assertThat(decode(vector).traceParent()).isEqualTo(TRACE_PARENT);
	}

	@Test
	void aMalformedTraceContextAndAdditionalHeaderFieldsAreIgnored() throws WireException {
		assertThat(decode(order(" " + TRACE_PARENT + " future fields", "{}")).traceParent()).isEqualTo(TRACE_PARENT);
		assertThat(decode(order(" malformed", "{}")).traceParent()).isNull();
		assertThat(decode(order(" malformed", "{}")))
			.isEqualTo(decode(this.format.encode(new Order(null, 0, false, Optional.empty()), "malformed")));
	}

	@Test
	@Verifies({ "delivery-remote-event", "remote-events-losses" })
	void anEventThatCannotBeDecodedIsReportedAsLost() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			applications.start(0, MessageObserver.NONE);
			MessageChannel peer = MessageChannel.open("remote-events", applications.world.members().get(1).cluster(),
					this);
			for (String json : List.of("{\"amount\":\"many\"}", "{", "null", "", "[".repeat(100_000))) {
				peer.send(order("", json));
			}
			peer.send(new byte[] { 100 });
			peer.send(order("", "{\"amount\":1}"));
			assertThat(applications.received()).containsExactly("lost 1", "lost 1", "lost 1", "lost 1", "lost 1",
					"lost 1", new Order(null, 1, false, Optional.empty()));
		}
	}

	private EventFormat.Decoded decode(byte[] message) throws WireException {
		return this.format.decode(message, this.types);
	}

	private static byte[] order(String header, String json) {
		return new ByteWriter().text(Order.class.getName() + header)
			.raw(json.getBytes(StandardCharsets.UTF_8))
			.toByteArray();
	}

	@Override
	public void onMessage(String member, byte[] content) {
	}

	@Override
	public void onMessagesLost(String member, long count) {
	}

	@RemoteEvent
	record Order(String productName, long amount, boolean paid, Optional<String> note) {
	}

	@RemoteEvent
	record Values(OffsetDateTime offset, ZonedDateTime zoned, Duration duration, BigDecimal price, ChronoUnit unit) {
	}

}
