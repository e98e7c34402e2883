package io.membership.spring;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The default {@link PayloadCodec}, which uses JSON. It has a dedicated mapper, because
 * the members of a cluster differ in their JSON settings and, during a rolling update, in
 * the fields of a payload. Unknown fields are ignored, and missing fields are
 * {@code null}, zero or {@code false}.
 *
 * @since 0.1.0
 */
public final class JacksonPayloadCodec implements PayloadCodec, AopInfrastructureBean {

	/**
	 * Names the property of a flag such as {@code isActive} after its field. Otherwise,
	 * Jackson writes "active", after the getter, and the receiver looks for "isActive"
	 * and silently uses {@code false}.
	 */
	private static final JacksonAnnotationIntrospector FLAG_NAMES = new JacksonAnnotationIntrospector() {

		@Override
		public @Nullable PropertyName findRenameByField(MapperConfig<?> config, AnnotatedField field, PropertyName id) {
			Class<?> owner = field.getDeclaringClass();
			String suffix = field.getName().replaceFirst("^is(?=\\p{Lu})", "");
			String property = StringUtils.uncapitalizeAsProperty(suffix);
			Method getter = ReflectionUtils.findMethod(owner, "get" + suffix);
			JsonDeserialize reader = owner.getAnnotation(JsonDeserialize.class);
			JsonIgnoreProperties ignored = AnnotationUtils.findAnnotation(owner, JsonIgnoreProperties.class);
			JsonIncludeProperties included = AnnotationUtils.findAnnotation(owner, JsonIncludeProperties.class);
			Stream<Parameter> soleParameters = Stream.of(owner.getDeclaredConstructors(), owner.getDeclaredMethods())
				.<Executable>flatMap(Stream::of)
				.filter((it) -> it.isAnnotationPresent(JsonCreator.class)
						|| (it instanceof Constructor && !Modifier.isPrivate(it.getModifiers())))
				.flatMap((it) -> (it.getParameterCount() == 1) ? Stream.of(it.getParameters()) : Stream.empty());
			// If a field, another value's getter, an annotation, the builder or a
			// creator's only parameter has the name without "is", renaming would
			// lose a value, send an ignored one, or fail.
			boolean taken = ReflectionUtils.findField(owner, property) != null
					|| (getter != null && !ClassUtils.isAssignable(Boolean.class, getter.getReturnType()))
					|| (ignored != null && List.of(ignored.value()).contains(property))
					|| (included != null && List.of(included.value()).contains(property))
					|| (reader != null && ReflectionUtils.findField(reader.builder(), property) != null)
					|| soleParameters.anyMatch((it) -> it.getName().equals(property));
			return (!taken && ClassUtils.isAssignable(Boolean.class, field.getRawType())) ? new PropertyName(property)
					: null;
		}

	};

	private final JsonMapper mapper;

	/** Creates the codec with the default format. */
	public JacksonPayloadCodec() {
		this(UnaryOperator.identity());
	}

	/**
	 * Creates a codec with a customized format, which all members must share.
	 * @param customizer changes the default settings, for example to add a module
	 */
	public JacksonPayloadCodec(UnaryOperator<JsonMapper.Builder> customizer) {
		JsonMapper.Builder defaults = JsonMapper.builder()
			.annotationIntrospector(FLAG_NAMES)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			// or the receiver keeps its own initial value, such as a random ID
			.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
			.disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
		// Kotlin classes need their module; any other one could change the format
		List<JacksonModule> modules = new ArrayList<>(MapperBuilder.findModules());
		modules.removeIf((module) -> !module.getClass().getName().startsWith("tools.jackson.module.kotlin."));
		// an unfit final field would fail the payload, or take milliseconds for seconds
		SimpleModule skipUnfitFields = new SimpleModule().setDeserializerModifier(new ValueDeserializerModifier() {
			@Override
			public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier bean,
					BeanDeserializerBuilder builder) {
				for (BeanPropertyDefinition each : bean.get().findProperties()) {
					if (!each.hasSetter() && each.getMutator() instanceof AnnotatedField field
							&& Modifier.isFinal(field.getModifiers())
							&& !AnnotatedElementUtils.isAnnotated(field.getAnnotated(), JacksonAnnotation.class)
					// these can also be on the getter or a mix-in
							&& !field.hasAnnotation(JsonTypeInfo.class) && !field.hasAnnotation(JsonDeserialize.class)
							&& !fits(field.getType(), each.getAccessor().getType())
							&& builder.removeProperty(each.getFullName()) != null) {
						builder.addIgnorable(each.getName());
						LoggerFactory.getLogger(JacksonPayloadCodec.class)
							.warn("The final field {} does not receive the sender's value. Give it and its getter the same type, which JSON can be converted to, or add @JsonIgnore",
									field.getFullName());
					}
				}
				return builder;
			}
		});
		this.mapper = customizer.apply(defaults.addModules(modules).addModule(skipUnfitFields)).build();
	}

	/** Returns whether the JSON of a getter can be read into a field. */
	private static boolean fits(JavaType field, JavaType getter) {
		Class<?> type = field.getRawClass();
		return ClassUtils.isAssignable(getter.getRawClass(), type)
				&& ((getter.getContentType() != null) ? fits(field.getContentType(), getter.getContentType())
						: !type.isInterface() || AnnotatedElementUtils.isAnnotated(type, JacksonAnnotation.class));
	}

	@Override
	public byte[] encode(Object payload) {
		try {
			return this.mapper.writeValueAsBytes(payload);
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException(
					"A " + payload.getClass().getName() + " cannot be written as JSON" + describeErrorLocation(ex), ex);
		}
	}

	@Override
	public @Nullable Object decode(byte[] payload, Type type) {
		try {
			return (payload.length > 0) ? this.mapper.readValue(payload, this.mapper.constructType(type)) : null;
		}
		catch (JacksonException ex) {
			// without the cause, whose message quotes the payload
			throw new IllegalArgumentException("The payload of " + payload.length + " bytes is not JSON for a "
					+ type.getTypeName() + describeErrorLocation(ex));
		}
	}

	/** Names only declared fields, because other names, such as map keys, are data. */
	private static String describeErrorLocation(JacksonException ex) {
		StringBuilder path = new StringBuilder(": " + ex.getClass().getSimpleName() + " at $");
		for (JacksonException.Reference step : ex.getPath()) {
			Class<?> owner = (step.from() instanceof Class<?> type) ? type
					: ResolvableType.forInstance(step.from()).toClass();
			String name = step.getPropertyName();
			path.append((name == null) ? "[" + step.getIndex() + "]"
					: (ReflectionUtils.findField(owner, name) != null) ? "." + name : ".*");
		}
		return path.toString();
	}

}
