package io.membership.spring.autoconfigure;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The settings of nested groups, by their dotted names. */
final class SettingsOf {

	private SettingsOf() {
	}

	/** Names the settings that have the same value in both. */
	static List<String> leftAt(Object defaults, Object config) {
		List<String> same = new ArrayList<>();
		compare("", defaults, config, same);
		return same;
	}

	private static void compare(String prefix, Object defaults, Object config, List<String> same) {
		for (Method setting : settings(defaults)) {
			String name = prefix + setting.getName();
			Object before = value(setting, defaults);
			Object after = value(setting, config);
			if (isGroup(before)) {
				compare(name + ".", before, after, same);
			}
			else if (Objects.deepEquals(before, after)) {
				same.add(name);
			}
		}
	}

	private static boolean isGroup(Object value) {
		return value != null && value.getClass().getPackageName().endsWith(".internal.config");
	}

	/** Returns the accessors that the API declares for a group. */
	private static List<Method> settings(Object group) {
		return Stream.of(group.getClass().getSuperclass().getInterfaces()[0].getMethods())
			.filter((method) -> Modifier.isAbstract(method.getModifiers()) && method.getParameterCount() == 0
					&& method.getReturnType() != void.class)
			.sorted(Comparator.comparing(Method::getName))
			.toList();
	}

	private static Object value(Method setting, Object of) {
		try {
			return setting.invoke(of);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
