package io.membership.spring.internal.handler;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Resolves the declared types of a method against its bean, so handlers can be in a
 * generic base class or interface.
 */
public record HandlerTypes(Method method, ResolvableType beanType) {

	public HandlerTypes {
		method = findGenericDeclaration(method, beanType.toClass());
	}

	/**
	 * Returns the method as the bean type declares it, because the class of a lambda
	 * expression declares it with erased types.
	 */
	private static Method findGenericDeclaration(Method method, Class<?> bean) {
		Method declared = method.getDeclaringClass().isAssignableFrom(bean) ? null
				: ClassUtils.getMethodIfAvailable(bean, method.getName(), method.getParameterTypes());
		return (declared != null) ? declared : method;
	}

	/**
	 * Returns the type of a bean with all generics that its class and its definition
	 * declare. For example, the return type {@code Handler<Order>} of a {@code @Bean}
	 * method declares those of a {@code new GenericHandler<>()}.
	 * @param type class of the bean
	 * @param defined type in the bean definition, or {@code null} if there is none
	 */
	public static ResolvableType resolveBeanType(Class<?> type, @Nullable ResolvableType defined) {
		ResolvableType own = ResolvableType.forClass(type);
		Class<?> raw = (defined != null) ? defined.resolve() : null;
		if (defined == null || raw == null || !defined.hasGenerics() || !raw.isAssignableFrom(type)) {
			return own;
		}
		ResolvableType seen = own.as(raw);
		if (!seen.hasUnresolvableGenerics()) {
			return own;
		}
		TypeVariable<?>[] variables = type.getTypeParameters();
		if (variables.length == 0) {
			// The class has no type parameters to fill in, as with a lambda expression,
			// so only the bean definition knows the generics.
			return defined;
		}
		ResolvableType[] generics = Stream.of(variables)
			.map((variable) -> IntStream.range(0, seen.getGenerics().length)
				.filter((i) -> seen.getGeneric(i).getType().equals(variable))
				.mapToObj((i) -> defined.getGeneric(i))
				.findFirst()
				.orElseGet(() -> ResolvableType.forType(variable)))
			.toArray(ResolvableType[]::new);
		return ResolvableType.forClassWithGenerics(type, generics);
	}

	public List<ResolvableType> parameterTypes() {
		// The last parameter of a suspending function is its continuation.
		int count = this.method.getParameterCount() - (KotlinDetector.isSuspendingFunction(this.method) ? 1 : 0);
		return IntStream.range(0, count).mapToObj(this::parameterOrReturnTypeAt).toList();
	}

	public ResolvableType returnType() {
		return SuspendingFunctions.returnsNothing(this.method) ? ResolvableType.forClass(void.class)
				: parameterOrReturnTypeAt(-1);
	}

	private ResolvableType parameterOrReturnTypeAt(int index) {
		return ResolvableType.forMethodParameter(new MethodParameter(this.method, index), this.beanType);
	}

	/**
	 * Returns the type with its type variables replaced by classes.
	 * @param type the type of a parameter or of a result
	 * @return the type, or {@code null} if the bean does not declare the class of a
	 * variable
	 */
	public static @Nullable Type resolveTypeVariables(ResolvableType type) {
		return resolveTypeVariables(type, new HashSet<>());
	}

	private static @Nullable Type resolveTypeVariables(ResolvableType type, Set<TypeVariable<?>> path) {
		Class<?> raw = type.resolve();
		if (type.getType() instanceof TypeVariable<?> variable && (raw == null || !path.add(variable))) {
			return raw;
		}
		if (type.getType() instanceof Class<?> || raw == null) {
			return (raw != null) ? raw : Object.class;
		}
		if (type.isArray()) {
			Type component = resolveTypeVariables(type.getComponentType(), path);
			return (component == null || component instanceof Class<?>) ? arrayOf((Class<?>) component)
					: (GenericArrayType) () -> component;
		}
		ResolvableType[] generics = type.getGenerics();
		ResolvableType[] resolved = new ResolvableType[generics.length];
		for (int i = 0; i < generics.length; i++) {
			if (generics[i].getType() instanceof TypeVariable<?> variable && variable.getGenericDeclaration() == raw) {
				// The type is used without type arguments, such as a plain List.
				return raw;
			}
			Type generic = resolveTypeVariables(generics[i], new HashSet<>(path));
			if (generic == null) {
				return null;
			}
			resolved[i] = ResolvableType.forType(generic);
		}
		return (generics.length == 0) ? raw : ResolvableType.forClassWithGenerics(raw, resolved).getType();
	}

	private static @Nullable Class<?> arrayOf(@Nullable Class<?> component) {
		return (component != null) ? component.arrayType() : null;
	}

}
