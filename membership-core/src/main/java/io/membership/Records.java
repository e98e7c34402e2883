package io.membership;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Copies records, so that the withers of a large configuration record do not each list
 * all of its components. Uses reflection: list each such record in
 * {@code reachability-metadata.json} for native images.
 */
@Internal
public final class Records {

	private Records() {
	}

	/**
	 * Returns a copy of a record with one component replaced.
	 * @param <R> the type of the record
	 * @param record a public record
	 * @param component the name of the component
	 * @param value its new value
	 * @return the copy, created by the canonical constructor
	 */
	@SuppressWarnings("unchecked") // records are final, so the copy is an R
	public static <R extends Record> R with(R record, String component, @Nullable Object value) {
		RecordComponent[] components = record.getClass().getRecordComponents();
		if (Arrays.stream(components).map(RecordComponent::getName).noneMatch(component::equals)) {
			throw new IllegalArgumentException(record.getClass().getName() + " has no component " + component);
		}
		Class<?>[] types = new Class<?>[components.length];
		@Nullable Object[] values = new Object[components.length];
		try {
			for (int i = 0; i < components.length; i++) {
				types[i] = components[i].getType();
				values[i] = components[i].getName().equals(component) ? value
						: components[i].getAccessor().invoke(record);
			}
			return (R) record.getClass().getConstructor(types).newInstance(values);
		}
		catch (ReflectiveOperationException ex) {
			throw (ex.getCause() instanceof RuntimeException rejected) ? rejected : new IllegalStateException(ex);
		}
	}

}
