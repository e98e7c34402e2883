package io.membership.bus.internal;

import java.util.Set;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.WireException;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of remote events: the name of the type, the trace context, and the
 * payload. Thread-safe.
 */
final class EventFormat {

	private static final int MAX_HEADER_BYTES = 2048;

	private static final int MAX_EVENT_BYTES = 1024 * 1024;

	/** This module's events, which an application's codec need not support. */
	private static final Set<String> BUILT_IN_EVENT_TYPES = Set.of(ClusterRefreshEvent.class.getName(),
			"io.membership.bus.internal.cache.CacheEviction", "io.membership.bus.internal.cache.EvictionsMissed");

	private static final String CACHE_PACKAGE = "io.membership.bus.internal.cache.";

	/**
	 * Replaces {@link #CACHE_PACKAGE} in type names on the wire, which must stay the same
	 * when the classes move.
	 */
	private static final String CACHE_PACKAGE_ON_WIRE = "io.membership.bus.cache.";

	private final PayloadConverter jsonPayloads = new PayloadConverter(new JacksonPayloadCodec());

	private final PayloadConverter applicationPayloads;

	EventFormat(PayloadConverter applicationPayloads) {
		this.applicationPayloads = applicationPayloads;
	}

	/** Encodes an event, or throws an {@link IllegalArgumentException}. */
	byte[] encode(Object event, @Nullable String traceParent) {
		Class<?> eventClass = (event instanceof Enum<?> constant) ? constant.getDeclaringClass() : event.getClass();
		RemoteEventTypes.requireSendable(eventClass);
		byte[] body = payloadsFor(eventClass).encode(event);
		if (body.length > MAX_EVENT_BYTES) {
			throw new IllegalArgumentException(
					"A remote event of " + body.length + " bytes is over the limit of " + MAX_EVENT_BYTES + " bytes");
		}
		String type = eventClass.getName().replace(CACHE_PACKAGE, CACHE_PACKAGE_ON_WIRE);
		return new ByteWriter()
			.text((InternalCluster.validTraceParent(traceParent) != null) ? type + " " + traceParent : type)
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
		String[] header = readHeader(in);
		Class<?> type = types.find(header[0].replace(CACHE_PACKAGE_ON_WIRE, CACHE_PACKAGE));
		return new Decoded(header[0],
				(type != null) ? payloadsFor(type).decodeRequired(in.readRemaining(), type) : null,
				(header.length > 1) ? InternalCluster.validTraceParent(header[1]) : null);
	}

	/**
	 * Returns whether an untrusted message is a cache eviction. Reads only the header.
	 */
	static boolean isCacheEviction(byte[] message) {
		try {
			return readHeader(new ByteReader(message, 0))[0].equals(CACHE_PACKAGE_ON_WIRE + "CacheEviction");
		}
		catch (WireException ex) {
			return false;
		}
	}

	private static String[] readHeader(ByteReader in) throws WireException {
		return in.text(MAX_HEADER_BYTES).split(" ", 3);
	}

	private PayloadConverter payloadsFor(Class<?> type) {
		return BUILT_IN_EVENT_TYPES.contains(type.getName()) ? this.jsonPayloads : this.applicationPayloads;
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
