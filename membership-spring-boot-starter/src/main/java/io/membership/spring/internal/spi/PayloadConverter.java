package io.membership.spring.internal.spi;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import io.membership.spring.PayloadCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Converts payloads to and from byte arrays, strings and, if a codec is available,
 * arbitrary objects. Thread-safe.
 */
public final class PayloadConverter implements AopInfrastructureBean {

	public static final String CODEC_ADVICE = "Declare a PayloadCodec bean, use byte[] or String, or add Jackson 3 "
			+ "(tools.jackson.core:jackson-databind), which Spring then prefers to Jackson 2 and Gson.";

	private static final byte[] EMPTY_PAYLOAD = new byte[0];

	private final @Nullable PayloadCodec codec;

	public PayloadConverter(@Nullable PayloadCodec codec) {
		this.codec = codec;
	}

	/** Byte arrays and strings are always supported; other types require a codec. */
	public boolean supports(Type type) {
		return this.codec != null || isBytesOrText(type);
	}

	/**
	 * Encodes a payload.
	 * @param payload a byte array, a string, or with a codec any object; {@code null} for
	 * an empty payload. An {@link Optional} is encoded as its value
	 * @return the bytes
	 * @throws IllegalArgumentException if the object cannot be encoded
	 */
	public byte[] encode(@Nullable Object payload) {
		if (payload == null) {
			return EMPTY_PAYLOAD;
		}
		if (payload instanceof Optional<?> optional) {
			return encode(optional.orElse(null));
		}
		if (payload instanceof byte[] bytes) {
			return bytes;
		}
		if (payload instanceof CharSequence text) {
			return text.toString().getBytes(StandardCharsets.UTF_8);
		}
		return requireCodec(payload.getClass()).encode(payload);
	}

	/**
	 * Decodes a payload.
	 * @param payload untrusted bytes from the network
	 * @param type byte array, string, or with a codec any type
	 * @return the object, or {@code null} if the payload has no value
	 * @throws IllegalArgumentException if the bytes cannot be decoded as that type
	 */
	public @Nullable Object decode(byte[] payload, Type type) {
		if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
			return Optional
				.ofNullable((payload.length > 0) ? decode(payload, generic.getActualTypeArguments()[0]) : null);
		}
		if (type instanceof Class<?> primitive && primitive.isPrimitive()) {
			return decodeRequired(payload, ClassUtils.resolvePrimitiveIfNecessary(primitive));
		}
		if (type == byte[].class) {
			return payload;
		}
		if (isBytesOrText(type)) {
			return new String(payload, StandardCharsets.UTF_8);
		}
		return requireCodec(type).decode(payload, type);
	}

	/** Decodes a payload that must have a value. */
	public Object decodeRequired(byte[] payload, Class<?> type) {
		Object value = decode(payload, type);
		Assert.notNull(value, () -> "The payload must be a " + type.getName() + ", but has no value");
		return value;
	}

	/** Rejects a raw type such as {@code List}, whose elements would arrive as maps. */
	public static Type validateAnswerType(ParameterizedTypeReference<?> reference) {
		Type type = reference.getType();
		Assert.isTrue(!(type instanceof Class<?> raw) || raw.getTypeParameters().length == 0, () -> "The answer type "
				+ type.getTypeName()
				+ " does not state its element type. Pass a ParameterizedTypeReference to ask(member, name).answer or query(name).answers, or use an array such as Room[].class");
		return type;
	}

	/** Returns whether an empty payload is a value of the type. */
	public static boolean acceptsEmptyPayload(Type type) {
		return isBytesOrText(type) || ResolvableType.forType(type).toClass() == Optional.class;
	}

	private static boolean isBytesOrText(Type type) {
		return type == byte[].class || type == String.class || type == CharSequence.class;
	}

	private PayloadCodec requireCodec(Type type) {
		if (this.codec == null) {
			throw new IllegalArgumentException(
					"A " + type.getTypeName() + " needs a PayloadCodec, but none is available. " + CODEC_ADVICE);
		}
		return this.codec;
	}

}
