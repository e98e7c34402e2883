package io.membership.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;

import org.springframework.util.ClassUtils;

/**
 * Refuses to serialize a class with a field that Jackson would not both write and read,
 * because the receiver would silently use a default value. The check never renames or
 * skips a property: each such correction breaks another class that Jackson handles. An
 * unusual class needs an annotation, not another rule here.
 */
final class LostFieldCheck extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	/** Jackson restores these without matching properties to their fields. */
	private static final Set<Class<?>> BUILT_IN_TYPES = Set.of(Enum.class, Throwable.class, StackTraceElement.class);

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
			ValueSerializer<?> serializer) {
		// Jackson uses UnknownSerializer for a class in which it finds no property.
		if (!(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)) {
			return serializer;
		}
		List<String> lost = findLostFields(config,
				config.classIntrospectorInstance().introspectForDeserialization(bean.getType(), bean.getClassInfo()));
		return lost.isEmpty() ? serializer : new RefusingSerializer(lost);
	}

	/**
	 * Returns the names of the fields that may not reach the receiver.
	 * <p>
	 * Jackson cannot link every property to its field: it does not know that
	 * {@code setActive} stores into {@code isActive}. Each property without a field is
	 * therefore assumed to cover one field without a property. If there are more such
	 * fields than properties, any of them could be lost, so all are returned. This count
	 * misses a loss if such a property is computed, or stores into an ignored field or a
	 * transient one with another name.
	 */
	private static List<String> findLostFields(SerializationConfig config, BeanDescription bean) {
		List<AnnotatedField> unmatched = new ArrayList<>();
		bean.getClassInfo().fields().forEach(unmatched::add);
		int propertiesWithoutField = (bean.findAnyGetter() != null && bean.findAnySetterAccessor() != null) ? 1 : 0;
		for (BeanPropertyDefinition property : bean.findProperties()) {
			if (property.couldSerialize() && isRead(property)) {
				if (property.hasField()) {
					unmatched.remove(property.getField());
				}
				else if (unmatched.stream().noneMatch((field) -> isTransientFieldOf(property, field))) {
					propertiesWithoutField++;
				}
			}
		}
		// Jackson knows the ignored names only after it has found the properties.
		unmatched.removeIf((field) -> isExempt(field) || isIgnored(config, bean, field));
		return (unmatched.size() > propertiesWithoutField) ? unmatched.stream().map(AnnotatedField::getName).toList()
				: List.of();
	}

	/** Jackson does not link a transient field to its property, despite the same name. */
	private static boolean isTransientFieldOf(BeanPropertyDefinition property, AnnotatedField field) {
		return field.isTransient() && field.getName().equals(property.getInternalName());
	}

	private static boolean isRead(BeanPropertyDefinition property) {
		return property.hasSetter() || property.hasConstructorParameter()
				|| (property.hasField() && fits(property.getField().getType(), property.getAccessor().getType()));
	}

	/**
	 * Returns whether a field has its getter's type, so that Jackson can set it directly.
	 * If the getter of an {@code Instant} field returned milliseconds, for example, the
	 * receiver would read them as seconds.
	 */
	private static boolean fits(JavaType field, JavaType getter) {
		return ClassUtils.isAssignable(getter.getRawClass(), field.getRawClass()) && (getter.getContentType() == null
				|| field.getContentType() == null || fits(field.getContentType(), getter.getContentType()));
	}

	private static boolean isIgnored(SerializationConfig config, BeanDescription bean, AnnotatedField field) {
		JsonIgnoreProperties.Value byClass = config.getDefaultPropertyIgnorals(bean.getBeanClass(),
				bean.getClassInfo());
		return config.getAnnotationIntrospector().hasIgnoreMarker(config, field)
				|| bean.getIgnoredPropertyNames().contains(field.getName())
				|| (byClass != null && byClass.getIgnored().contains(field.getName()));
	}

	/**
	 * A dollar sign marks a generated field, such as that of a lazy Kotlin property. An
	 * unwrapped value is read through its own properties, which are checked separately.
	 */
	private static boolean isExempt(AnnotatedField field) {
		return field.isTransient() || field.getName().contains("$") || field.hasAnnotation(JsonUnwrapped.class)
				|| BUILT_IN_TYPES.contains(field.getDeclaringClass());
	}

	/**
	 * Throws when a value is serialized. Throwing from {@code modifySerializer} instead
	 * would leave a partly initialized serializer of the enclosing class in Jackson's
	 * cache.
	 */
	private static final class RefusingSerializer extends ValueSerializer<Object> {

		private final List<String> fields;

		RefusingSerializer(List<String> fields) {
			this.fields = fields;
		}

		@Override
		public void serialize(Object value, JsonGenerator json, SerializationContext context) {
			throw new Refusal("A " + value.getClass().getName()
					+ " cannot be sent, because Jackson would not write and read all of the fields " + this.fields
					+ ". Use a record, or annotate each field with @JsonProperty (in Kotlin, @field:JsonProperty), "
					+ "or with @JsonIgnore if it need not arrive. "
					+ "If its getter returns a different type, also annotate the getter with @JsonIgnore. "
					+ "If you cannot change the class, add a mix-in or a serializer to a JacksonPayloadCodec bean");
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator json, SerializationContext context,
				TypeSerializer types) {
			serialize(value, json, context);
		}

	}

	/** Extends Jackson's exception, so that enclosing serializers do not wrap it. */
	static final class Refusal extends JacksonException {

		private static final long serialVersionUID = 1L;

		private Refusal(String message) {
			super(message);
		}

	}

}
