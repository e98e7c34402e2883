package io.membership.spring.internal.properties;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.CollectionFactory;

/**
 * Creates default instances of property groups in which no property is set. An empty
 * {@link DefaultValue} on the group has the same result, but slows down startup: Spring
 * Boot parses the annotations of all parameters of a record for each parameter, and
 * searches a converter for each default.
 */
public final class PropertyGroups {

	private PropertyGroups() {
	}

	/**
	 * Returns a bound group, or else one with the {@link DefaultValue} of each property.
	 * @param <T> type of the group
	 * @param bound the group; {@code null} if none of its properties is set
	 * @param type type of the group, a record
	 * @return the group
	 */
	public static <T> T orDefaults(@Nullable T bound, Class<T> type) {
		if (bound != null) {
			return bound;
		}
		Constructor<T> constructor = BeanUtils.getResolvableConstructor(type);
		Class<?>[] types = constructor.getParameterTypes();
		Annotation[][] annotations = constructor.getParameterAnnotations();
		@Nullable Object[] values = new Object[types.length];
		for (int i = 0; i < types.length; i++) {
			for (Annotation annotation : annotations[i]) {
				if (annotation instanceof DefaultValue defaultValue) {
					values[i] = convertDefaultValue(defaultValue.value(), types[i]);
				}
			}
		}
		return BeanUtils.instantiateClass(constructor, values);
	}

	private static @Nullable Object convertDefaultValue(String[] texts, Class<?> type) {
		if (texts.length > 0) {
			return ApplicationConversionService.getSharedInstance().convert(String.join(",", texts), type);
		}
		if (type.isRecord()) {
			return orDefaults(null, type);
		}
		return (type == Map.class) ? CollectionFactory.createMap(type, 0) : CollectionFactory.createCollection(type, 0);
	}

}
