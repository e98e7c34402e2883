package io.membership.channel.internal.map;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a part of a value that has another class in its decoded copy: a subclass that
 * became its superclass, or an object that became a plain map, list, string, or number.
 * <p>
 * It compares no data, because a class need not have {@code equals}, and a codec may omit
 * or normalize a field on purpose. The default codec itself refuses to lose a field by
 * accident. An instance serves one comparison.
 */
final class RoundTrip {

	private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {

		@Override
		protected List<Field> computeValue(Class<?> type) {
			List<Field> fields = new ArrayList<>();
			ReflectionUtils.doWithFields(type, fields::add, RoundTrip::isCompared);
			return fields;
		}

	};

	/** The objects that are being compared or have been kept, which ends a cycle. */
	private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>(4));

	private String change = "";

	/** Describes the change, or returns {@code null} if there is none. */
	static @Nullable String findChange(Object value, Object copy, Type type) {
		if (value instanceof String && copy instanceof String) {
			return value.equals(copy) ? null : "A string with an unpaired surrogate would be read as another";
		}
		RoundTrip trip = new RoundTrip();
		return trip.isKept(value, copy, type) ? null : trip.change;
	}

	/** The declared type is that of the map, or of the enclosing field. */
	@SuppressWarnings("ReferenceEquality")
	private boolean isKept(@Nullable Object value, @Nullable Object copy, Type declared) {
		if (value == null || copy == null || value == copy || (value instanceof String && copy instanceof String)) {
			return true;
		}
		if (hasLostItsClass(value, copy, declared)) {
			this.change = "A " + value.getClass().getName() + " would be read as a " + copy.getClass().getName();
			return false;
		}
		return switch (value) {
			case Optional<?> optional when copy instanceof Optional<?> other ->
				isKept(optional.orElse(null), other.orElse(null), declared);
			case Object[] array when copy instanceof Object[] other ->
				areKept(Arrays.asList(array), Arrays.asList(other), declared);
			case Collection<?> elements when copy instanceof Collection<?> other -> areKept(elements, other, declared);
			case Map<?, ?> map when copy instanceof Map<?, ?> other ->
				other.isEmpty() || (areKept(map.keySet(), other.keySet(), declared) && map.entrySet()
					.stream()
					.allMatch((entry) -> isKept(entry.getValue(), other.get(entry.getKey()), declared)));
			default -> value.getClass() != copy.getClass() || areFieldsKept(value, copy, declared);
		};
	}

	private boolean areKept(Collection<?> values, Collection<?> copies, Type declared) {
		// An ignored field arrives empty, and reading its original could load it lazily.
		if (copies.isEmpty()) {
			return true;
		}
		if (values instanceof List && copies instanceof List && values.size() == copies.size()) {
			Iterator<?> copy = copies.iterator();
			return values.stream().allMatch((value) -> isKept(value, copy.next(), declared));
		}
		// The order may differ, so any element can be the copy. Usually, the first fits.
		Object first = copies.iterator().next();
		return values.stream()
			.allMatch((value) -> isKept(value, first, declared)
					|| copies.stream().anyMatch((copy) -> isKept(value, copy, declared)));
	}

	private boolean areFieldsKept(Object value, Object copy, Type declared) {
		List<Field> fields = FIELDS.get(value.getClass());
		if (fields.isEmpty() || !this.visited.add(value)) {
			return true;
		}
		for (Field field : fields) {
			if (!isKept(ReflectionUtils.getField(field, value), ReflectionUtils.getField(field, copy),
					(field.getGenericType() instanceof TypeVariable) ? declared : field.getGenericType())) {
				this.visited.remove(value);
				return false;
			}
		}
		return true;
	}

	private static boolean hasLostItsClass(Object value, Object copy, Type declared) {
		Class<?> type = value.getClass();
		if (type == copy.getClass()) {
			return false;
		}
		boolean plain = isJdk(copy.getClass());
		return switch (copy) {
			case Map<?, ?> _ when plain -> !(value instanceof Map);
			case ArrayList<?> _ when plain -> !(value instanceof List
					|| (value instanceof Iterable && declared.getTypeName().matches(".*(Collection|Iterable)\\b.*")));
			case Collection<?> _ when plain -> !(value instanceof Collection);
			case String _ -> !(value instanceof CharSequence);
			case Number _, Boolean _ -> true;
			// Any other class is one that an annotation or the codec has chosen.
			default -> copy.getClass().isInstance(value) && !type.isArray() && !isJdk(type)
					&& !(type.getSuperclass() == copy.getClass() && addsNothing(type));
		};
	}

	/** Matches a generated proxy, and an anonymous class with only an initializer. */
	private static boolean addsNothing(Class<?> subclass) {
		return subclass.getSimpleName().contains("$") || (subclass.isAnonymousClass()
				&& Arrays.stream(subclass.getDeclaredMethods()).allMatch(Method::isSynthetic)
				&& Arrays.stream(subclass.getDeclaredFields()).allMatch(Field::isSynthetic));
	}

	/** Skips what need not arrive. Jackson's annotations may not be on the class path. */
	private static boolean isCompared(Field field) {
		return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.getType().isPrimitive()
				&& field.getType() != String.class && !field.getName().contains("$")
				&& !MergedAnnotations.from(field).isPresent("com.fasterxml.jackson.annotation.JsonIgnore")
				&& !isJdk(field.getDeclaringClass()) && field.trySetAccessible();
	}

	private static boolean isJdk(Class<?> type) {
		return type.getName().startsWith("java.");
	}

}
