package io.membership.channel.internal.map;

import java.lang.reflect.Type;

import io.membership.spring.internal.spi.PayloadConverter;

import org.springframework.util.Assert;

/**
 * Converts the values of one map. It copies byte arrays, so that the application cannot
 * change the bytes that are passed on to other members.
 *
 * @param payloads the application's converter
 * @param type the type of the values
 */
record ValueCodec(PayloadConverter payloads, Type type) {

	ValueCodec {
		Assert.isTrue(!(type instanceof Class<?> raw) || raw.getTypeParameters().length == 0, () -> "The value type "
				+ type.getTypeName() + " does not state its type arguments. Pass a ParameterizedTypeReference");
		Assert.isTrue(payloads.supports(type),
				() -> "A map of " + type.getTypeName() + " needs a PayloadCodec. " + PayloadConverter.CODEC_ADVICE);
	}

	byte[] encode(Object value) {
		return (value instanceof byte[] bytes) ? bytes.clone() : this.payloads.encode(value);
	}

	Object decode(byte[] encoded) {
		Object value = this.payloads.decode((this.type == String.class) ? encoded : encoded.clone(), this.type);
		Assert.notNull(value, () -> "The bytes of a " + this.type.getTypeName() + " were decoded as null");
		return value;
	}

}
