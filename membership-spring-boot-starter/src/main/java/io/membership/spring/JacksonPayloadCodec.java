package io.membership.spring;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * The default {@link PayloadCodec}, which uses JSON. It has a dedicated mapper, because
 * the members of a cluster differ in their JSON settings and, during a rolling update, in
 * the fields of a payload. Unknown fields are ignored, and missing fields keep their
 * default value, such as {@code null} or zero.
 * <p>
 * A payload is Jackson's ordinary JSON. Records, JavaBeans and Kotlin data classes need
 * no annotations. {@link #encode} refuses a class with a field that Jackson would not
 * both write and read, unless the field is {@code transient} or ignored. Annotate such a
 * field with {@code @JsonProperty} or {@code @JsonIgnore}, in a mix-in if you cannot
 * change its class. The check can miss a field if the class also has a property without a
 * field of the same name.
 *
 * @since 0.1.0
 */
public final class JacksonPayloadCodec implements PayloadCodec, AopInfrastructureBean {

	private final JsonMapper mapper;

	/** Spares each payload the lookup of its deserializer. */
	private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();

	/** Creates the codec with the default format. */
	public JacksonPayloadCodec() {
		this(UnaryOperator.identity());
	}

	/**
	 * Creates a codec with a customized format, which all members must share.
	 * @param customizer changes the default settings, for example to add a module or a
	 * mix-in
	 */
	public JacksonPayloadCodec(UnaryOperator<JsonMapper.Builder> customizer) {
		JsonMapper.Builder defaults = JsonMapper.builder()
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			// Set final fields too. Otherwise, the receiver would keep the value from the
			// field's initializer, such as a new random ID.
			.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
			.disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
		// Register only the module that Kotlin classes need. Any other module that
		// happens to be on one member's class path could change the format.
		List<JacksonModule> modules = new ArrayList<>(MapperBuilder.findModules());
		modules.removeIf((module) -> !module.getClass().getName().startsWith("tools.jackson.module.kotlin."));
		modules.add(new SimpleModule(LostFieldCheck.class.getName()).setSerializerModifier(new LostFieldCheck()));
		this.mapper = customizer.apply(defaults.addModules(modules)).build();
	}

	@Override
	public byte[] encode(Object payload) {
		try {
			return this.mapper.writeValueAsBytes(payload);
		}
		catch (LostFieldCheck.Refusal ex) {
			throw new IllegalArgumentException(ex.getOriginalMessage(), ex);
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException(
					"A " + payload.getClass().getName() + " cannot be written as JSON" + describeErrorLocation(ex), ex);
		}
	}

	@Override
	public @Nullable Object decode(byte[] payload, Type type) {
		try {
			return (payload.length > 0) ? this.readers.computeIfAbsent(type, this::createReader).readValue(payload)
					: null;
		}
		catch (JacksonException ex) {
			// Omit the cause, because its message quotes the payload.
			throw new IllegalArgumentException("The payload of " + payload.length + " bytes is not JSON for a "
					+ type.getTypeName() + describeErrorLocation(ex));
		}
	}

	private ObjectReader createReader(Type type) {
		return this.mapper.readerFor(this.mapper.constructType(type));
	}

	/**
	 * Returns the kind of error and its JSON path. The path names only declared fields,
	 * because other names, such as map keys, would reveal the payload's data.
	 */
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
