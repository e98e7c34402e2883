package io.membership.bus.internal.cache;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Encodes cache keys as lists of strings: the name of a type, followed by either the
 * value or the number of elements and the elements. Decoding never loads a class. It
 * creates only records and enums that this member has {@linkplain #registerTypesOf used}
 * in a key itself. Thread-safe.
 */
final class CacheKeys {

	private static final int MAX_CHARS = 64 * 1024;

	private static final int MAX_DEPTH = 16;

	/** Arithmetic on a number such as 1E+999999999 would take hours. */
	private static final int MAX_DECIMAL_SCALE = 10_000;

	private static final String NULL_MARKER = "null";

	private static final List<Type> BUILT_IN_TYPES = List.of(valueType(String.class, (text) -> text),
			valueType(Long.class, Long::valueOf), valueType(Integer.class, Integer::valueOf),
			valueType(Short.class, Short::valueOf), valueType(Byte.class, Byte::valueOf),
			valueType(Double.class, Double::valueOf), valueType(Float.class, Float::valueOf),
			valueType(Boolean.class, Boolean::valueOf), valueType(Character.class, (text) -> text.charAt(0)),
			valueType(UUID.class, UUID::fromString), valueType(BigInteger.class, BigInteger::new),
			valueType(BigDecimal.class, CacheKeys::parseDecimal), valueType(URI.class, URI::create),
			valueType(Currency.class, Currency::getInstance),
			new Value("Locale", Locale.class, (locale) -> ((Locale) locale).toLanguageTag(), Locale::forLanguageTag),
			valueType(Instant.class, Instant::parse), valueType(LocalDate.class, LocalDate::parse),
			valueType(LocalTime.class, LocalTime::parse), valueType(LocalDateTime.class, LocalDateTime::parse),
			valueType(OffsetTime.class, OffsetTime::parse), valueType(OffsetDateTime.class, OffsetDateTime::parse),
			valueType(ZonedDateTime.class, ZonedDateTime::parse), valueType(Duration.class, Duration::parse),
			valueType(Period.class, Period::parse), valueType(Year.class, (text) -> Year.of(Integer.parseInt(text))),
			valueType(YearMonth.class, YearMonth::parse), valueType(MonthDay.class, MonthDay::parse),
			valueType(ZoneId.class, ZoneId::of),
			new Composite("SimpleKey", SimpleKey.class, CacheKeys::noParameters,
					(parts) -> new SimpleKey(parts.toArray())),
			new Composite("List", List.class, (list) -> (List<?>) list, (parts) -> parts),
			new Composite("Set", Set.class, (set) -> (Set<?>) set, LinkedHashSet::new),
			new Composite("Map", Map.class, CacheKeys::keysAndValues, CacheKeys::toMap),
			new Composite("Optional", Optional.class, (optional) -> ((Optional<?>) optional).stream().toList(),
					(parts) -> parts.stream().findFirst()));

	private final Map<Class<?>, Optional<Type>> typesByClass = new ConcurrentHashMap<>();

	private final Map<String, Type> typesByName = new ConcurrentHashMap<>(
			BUILT_IN_TYPES.stream().collect(Collectors.toMap(Type::name, (type) -> type)));

	/** Allows the records and enums of a locally used key to be decoded. */
	void registerTypesOf(Object key) {
		registerTypesOf(key, 0);
	}

	private void registerTypesOf(@Nullable Object key, int depth) {
		if (key != null && depth <= MAX_DEPTH && typeOf(key) instanceof Composite composite) {
			for (Object part : composite.toParts().apply(key)) {
				registerTypesOf(part, depth + 1);
			}
		}
	}

	/**
	 * Encodes a key.
	 * @return the encoded key
	 * @throws IllegalArgumentException if it cannot be decoded to an equal key
	 */
	List<String> encode(Object key) {
		List<String> out = new ArrayList<>();
		writeKey(key, out, 0);
		Assert.isTrue(key.equals(decode(out)), () -> "a copy of " + key.getClass().getName() + " is not equal to it");
		return out;
	}

	private void writeKey(@Nullable Object key, List<String> out, int depth) {
		Assert.isTrue(depth <= MAX_DEPTH && out.size() <= MAX_CHARS, "the key is too large");
		if (key == null) {
			out.add(NULL_MARKER);
			return;
		}
		Assert.isTrue(!(key instanceof SimpleKey) || key.equals(SimpleKey.EMPTY),
				"the default key of several parameters cannot be sent; use a key expression such as {#first, #second}");
		switch (typeOf(key)) {
			case Value value -> {
				out.add(value.name());
				out.add(value.format().apply(key));
			}
			case Composite composite -> {
				Collection<?> parts = composite.toParts().apply(key);
				out.add(composite.name());
				out.add(Integer.toString(parts.size()));
				parts.forEach((part) -> writeKey(part, out, depth + 1));
			}
			case null -> throw new IllegalArgumentException(key.getClass().getName() + " is not supported in a key");
		}
	}

	/**
	 * Decodes a key.
	 * @param encoded the encoded key (untrusted)
	 * @throws IllegalArgumentException if it is malformed or contains an unknown type
	 */
	Object decode(List<String> encoded) {
		try {
			Assert.isTrue(encoded.stream().mapToLong((text) -> text.length() + 1L).sum() <= MAX_CHARS,
					"the key is too large");
			Iterator<String> in = encoded.iterator();
			Object key = Objects.requireNonNull(readKey(in, 0));
			Assert.isTrue(!in.hasNext(), "the key is malformed");
			return key;
		}
		catch (RuntimeException ex) {
			throw (ex instanceof IllegalArgumentException illegal) ? illegal
					: new IllegalArgumentException("the key is malformed", ex);
		}
	}

	private @Nullable Object readKey(Iterator<String> in, int depth) {
		Assert.isTrue(depth <= MAX_DEPTH, "the key is too large");
		String name = in.next();
		if (name.equals(NULL_MARKER)) {
			return null;
		}
		return switch (this.typesByName.get(name)) {
			case Value value -> value.parse().apply(in.next());
			case Composite composite -> {
				List<@Nullable Object> parts = new ArrayList<>();
				for (int left = Integer.parseInt(in.next()); left > 0; left--) {
					parts.add(readKey(in, depth + 1));
				}
				yield composite.fromParts().apply(parts);
			}
			case null ->
				throw new IllegalArgumentException("this member has not used the type " + name + " in a key yet");
		};
	}

	private @Nullable Type typeOf(Object key) {
		Class<?> type = (key instanceof Enum<?> constant) ? constant.getDeclaringClass() : key.getClass();
		Optional<Type> known = this.typesByClass.get(type);
		if (known == null) {
			known = describeType(type);
			known.ifPresent((found) -> this.typesByName.put(found.name(), found));
			this.typesByClass.put(type, known);
		}
		return known.orElse(null);
	}

	private static Optional<Type> describeType(Class<?> type) {
		if (type.isEnum()) {
			Map<String, Object> constants = Arrays.stream(type.getEnumConstants())
				.collect(Collectors.toMap(CacheKeys::constantName, (constant) -> constant));
			return Optional.of(new Value("enum " + type.getName(), type, CacheKeys::constantName,
					(name) -> Objects.requireNonNull(constants.get(name))));
		}
		return type.isRecord() ? describeRecord(type)
				: BUILT_IN_TYPES.stream().filter((known) -> known.type().isAssignableFrom(type)).findFirst();
	}

	/**
	 * Describes a record. The encoded name includes its components, so that a member with
	 * another version of the record clears the cache instead of decoding a wrong key.
	 */
	private static Optional<Type> describeRecord(Class<?> type) {
		try {
			List<RecordComponent> components = List.of(type.getRecordComponents());
			List<Field> fields = components.stream()
				.map((component) -> accessibleField(type, component.getName()))
				.toList();
			Constructor<?> constructor = ReflectionUtils.accessibleConstructor(type,
					fields.stream().map(Field::getType).toArray(Class<?>[]::new));
			String name = fields.stream()
				.map((field) -> field.getType().getSimpleName() + " " + field.getName())
				.collect(Collectors.joining(",", type.getName() + "(", ")"));
			return Optional.of(new Composite(name, type,
					(key) -> fields.stream().map((field) -> ReflectionUtils.getField(field, key)).toList(),
					(parts) -> instantiateRecord(constructor, parts)));
		}
		catch (NoSuchMethodException | RuntimeException | Error ex) {
			// Reflection fails in a module that is not open, and throws an Error in a
			// native image without hints. Treat the record as unsupported.
			return Optional.empty();
		}
	}

	private static Object instantiateRecord(Constructor<?> constructor, List<@Nullable Object> arguments) {
		try {
			return constructor.newInstance(arguments.toArray());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalArgumentException(constructor.getName() + " cannot be created", ex);
		}
	}

	/**
	 * Spring does not expose the parameters of a {@link SimpleKey}, so only the empty one
	 * can be encoded.
	 */
	private static Collection<?> noParameters(Object simpleKey) {
		return List.of();
	}

	private static Field accessibleField(Class<?> type, String name) {
		Field field = Objects.requireNonNull(ReflectionUtils.findField(type, name));
		ReflectionUtils.makeAccessible(field);
		return field;
	}

	private static String constantName(Object constant) {
		return ((Enum<?>) constant).name();
	}

	private static BigDecimal parseDecimal(String text) {
		BigDecimal number = new BigDecimal(text);
		Assert.isTrue(Math.abs((long) number.scale()) <= MAX_DECIMAL_SCALE, "the key is too large");
		return number;
	}

	private static Collection<?> keysAndValues(Object map) {
		return ((Map<?, ?>) map).entrySet()
			.stream()
			.flatMap((entry) -> Stream.of(entry.getKey(), entry.getValue()))
			.toList();
	}

	private static Object toMap(List<@Nullable Object> parts) {
		Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
		for (int i = 0; i < parts.size(); i += 2) {
			map.put(parts.get(i), parts.get(i + 1));
		}
		return map;
	}

	private static Value valueType(Class<?> type, Function<String, Object> parse) {
		return new Value(type.getSimpleName(), type, Object::toString, parse);
	}

	private sealed interface Type {

		String name();

		Class<?> type();

	}

	private record Value(String name, Class<?> type, Function<Object, String> format,
			Function<String, Object> parse) implements Type {

	}

	private record Composite(String name, Class<?> type, Function<Object, Collection<?>> toParts,
			Function<List<@Nullable Object>, Object> fromParts) implements Type {

	}

}
