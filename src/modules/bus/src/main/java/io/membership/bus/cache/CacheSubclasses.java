package io.membership.bus.cache;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cache.Cache;
import org.springframework.cglib.core.SpringNamingPolicy;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.cglib.proxy.MethodProxy;
import org.springframework.core.NativeDetector;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.objenesis.instantiator.ObjectInstantiator;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives a {@link CacheHandle} the class of the cache that it decorates, because
 * applications cast caches and Spring Boot selects their meters by class. Spring AOP
 * cannot do that: {@code getName} and {@code getNativeCache} are usually final, and would
 * read the empty fields of the proxy. These proxies have a copy of the fields.
 * Thread-safe.
 */
final class CacheSubclasses {

	private static final Logger logger = LoggerFactory.getLogger(CacheSubclasses.class);

	private final Map<Class<?>, Optional<Subclass>> subclasses = new ConcurrentHashMap<>();

	/** Returns a proxy, or the handle itself if the class cannot be extended. */
	Cache proxy(CacheHandle handle) {
		return this.subclasses.computeIfAbsent(handle.target().getClass(), CacheSubclasses::extend)
			.map((subclass) -> subclass.create(handle))
			.orElse(handle);
	}

	/** Returns the handle behind a cache, or {@code null} if it is not decorated. */
	static @Nullable CacheHandle handleOf(@Nullable Object cache) {
		if (cache instanceof Factory proxy && proxy.getCallback(0) instanceof Interceptor interceptor) {
			return interceptor.handle();
		}
		return (cache instanceof CacheHandle handle) ? handle : null;
	}

	private static Optional<Subclass> extend(Class<?> type) {
		String obstacle = "this is a native image";
		try {
			if (!NativeDetector.inNativeImage()) {
				return Optional.of(subclass(type));
			}
		}
		catch (RuntimeException | LinkageError ex) {
			obstacle = ex.toString();
		}
		logger.warn("Listed caches cannot be cast to {}, and may have no cache meters: {}", type.getName(), obstacle);
		return Optional.empty();
	}

	private static Subclass subclass(Class<?> type) {
		Map<Method, Optional<Method>> operations = new ConcurrentHashMap<>();
		for (Method operation : Cache.class.getMethods()) {
			Method method = ClassUtils.getMethod(type, operation.getName(), operation.getParameterTypes());
			if (Modifier.isFinal(method.getModifiers())
					&& !List.of("getName", "getNativeCache").contains(method.getName())) {
				throw new IllegalArgumentException(method + " is final");
			}
		}
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, (field) -> {
			ReflectionUtils.makeAccessible(field);
			fields.add(field);
		}, (field) -> !Modifier.isStatic(field.getModifiers()));
		Enhancer enhancer = new Enhancer();
		enhancer.setSuperclass(type);
		enhancer.setNamingPolicy(SpringNamingPolicy.INSTANCE);
		enhancer.setCallbackType(MethodInterceptor.class);
		Class<?> generated = enhancer.createClass();
		return new Subclass(new SpringObjenesis().getInstantiatorOf(generated), fields, operations);
	}

	private record Subclass(ObjectInstantiator<?> instantiator, List<Field> fields,
			Map<Method, Optional<Method>> operations) {

		private Cache create(CacheHandle handle) {
			Factory proxy = (Factory) this.instantiator.newInstance();
			for (Field field : this.fields) {
				ReflectionUtils.setField(field, proxy, ReflectionUtils.getField(field, handle.target()));
			}
			proxy.setCallback(0, new Interceptor(handle, this.operations));
			return (Cache) proxy;
		}

	}

	/** Routes the methods of {@link Cache} to the handle, and others to its target. */
	private record Interceptor(CacheHandle handle,
			Map<Method, Optional<Method>> operations) implements MethodInterceptor {

		@Override
		public @Nullable Object intercept(Object proxy, Method method, Object[] arguments, MethodProxy ignored)
				throws Throwable {
			if (ReflectionUtils.isEqualsMethod(method)) {
				return this.handle.equals(handleOf(arguments[0]));
			}
			Method operation = this.operations.computeIfAbsent(method, Interceptor::operation).orElse(null);
			try {
				if (operation != null) {
					return operation.invoke(this.handle, arguments);
				}
				ReflectionUtils.makeAccessible(method);
				return method.invoke(this.handle.target(), arguments);
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		}

		private static Optional<Method> operation(Method method) {
			return Optional
				.ofNullable(ReflectionUtils.findMethod(Cache.class, method.getName(), method.getParameterTypes()));
		}

	}

}
