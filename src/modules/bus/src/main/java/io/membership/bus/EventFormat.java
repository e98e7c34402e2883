package io.membership.bus;

import io.membership.cluster.TraceParent;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.PayloadCodec;
import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * The wire format of remote events. It uses a dedicated JSON mapper, because the members
 * of a cluster differ in their JSON settings and, during a rolling upgrade, in the fields
 * of an event. Thread-safe.
 */
final class EventFormat {

	private static final int MAX_HEADER_BYTES = 2048;

	private static final int MAX_EVENT_BYTES = 1024 * 1024;

	private final PayloadCodec json = new JacksonPayloadCodec(JsonMapper.builder()
		.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
		.disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
		.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
		.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
		// Kotlin classes need their module; any other one could change the format
		.addModules(MapperBuilder.findModules()
			.stream()
			.filter((module) -> module.getClass().getName().startsWith("tools.jackson.module.kotlin."))
			.toList())
		.build());

	/** Encodes an event, or throws an {@link IllegalArgumentException}. */
	byte[] encode(Object event, @Nullable String traceParent) {
		byte[] body = this.json.encode(event);
		if (body.length > MAX_EVENT_BYTES) {
			throw new IllegalArgumentException(
					"A remote event of " + body.length + " bytes is over the limit of " + MAX_EVENT_BYTES + " bytes");
		}
		String type = event.getClass().getName();
		return new ByteWriter().text((TraceParent.orNull(traceParent) != null) ? type + " " + traceParent : type)
			.raw(body)
			.toByteArray();
	}

	/**
	 * Decodes an untrusted message.
	 * @throws WireException if the header is malformed
	 * @throws IllegalArgumentException if the body does not match the type
	 */
	Decoded decode(byte[] message, RemoteEventTypes types) throws WireException {
		ByteReader in = new ByteReader(message, 0);
		String[] header = in.text(MAX_HEADER_BYTES).split(" ", 3);
		Class<?> type = types.find(header[0]);
		return new Decoded(header[0], (type != null) ? this.json.decode(in.rest(), type) : null,
				(header.length > 1) ? TraceParent.orNull(header[1]) : null);
	}

	/**
	 * A received event.
	 *
	 * @param type the class name (untrusted)
	 * @param event the event, or {@code null} if this member does not accept the type
	 * @param traceParent the sender's span, or {@code null} for none
	 */
	record Decoded(String type, @Nullable Object event, @Nullable String traceParent) {
	}

}
