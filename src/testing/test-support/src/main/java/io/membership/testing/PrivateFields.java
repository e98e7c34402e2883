package io.membership.testing;

import java.lang.reflect.Field;

/** Gives tests access to counters and timers that would take too long to advance. */
public final class PrivateFields {

	private PrivateFields() {
	}

	/**
	 * Follows a chain of fields.
	 * @param root the first object
	 * @param names the names of the fields
	 * @return the value of the last field
	 */
	public static Object get(Object root, String... names) {
		Object value = root;
		try {
			for (String name : names) {
				value = findField(value, name).get(value);
			}
			return value;
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

	/**
	 * Sets a field.
	 * @param owner the object
	 * @param name the name of the field
	 * @param value the new value
	 */
	public static void set(Object owner, String name, long value) {
		try {
			findField(owner, name).setLong(owner, value);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

	private static Field findField(Object owner, String name) throws NoSuchFieldException {
		Field field = owner.getClass().getDeclaredField(name);
		field.setAccessible(true);
		return field;
	}

}
