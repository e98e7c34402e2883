package io.membership.test;

import java.util.HashMap;
import java.util.Map;

import org.mockito.Mockito;

import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Finds beans by the names of types from libraries that can be absent. */
final class Beans {

	private Beans() {
	}

	/** Returns the singletons of these types by name, and creates those that are lazy. */
	static Map<String, Object> ofTypes(ApplicationContext context, String... types) {
		Map<String, Object> beans = new HashMap<>();
		for (String type : types) {
			if (ClassUtils.isPresent(type, context.getClassLoader())) {
				Class<?> resolved = ClassUtils.resolveClassName(type, context.getClassLoader());
				beans.putAll(context.getBeansOfType(resolved, false, false));
			}
		}
		// Each instance has separate mocks.
		beans.values()
			.removeIf((bean) -> Mockito.mockingDetails(bean).isMock() && !Mockito.mockingDetails(bean).isSpy());
		return beans;
	}

	static boolean extendsClass(Object bean, String type) {
		for (Class<?> each = bean.getClass(); each != null; each = each.getSuperclass()) {
			if (each.getName().equals(type)) {
				return true;
			}
		}
		return false;
	}

}
