package io.membership.bus.internal;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.NativeDetector;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Allowlist of the event types that other members may send: those annotated with
 * {@link RemoteEvent} in the configured packages. A type name received from the network
 * is never loaded unless it is in one of these packages. Thread-safe.
 */
public final class RemoteEventTypes {

	/** A class loader keeps a lock for every name that it was ever asked for. */
	private static final int MAX_UNKNOWN_NAMES = 1000;

	private final ClassLoader classLoader;

	private final List<String> packages;

	private final Map<String, Class<?>> typesByName = new ConcurrentHashMap<>();

	private final Set<String> unknownNames = ConcurrentHashMap.newKeySet();

	/** The only names that are loaded after too many unknown ones. */
	private final SingletonSupplier<Set<String>> scannedNames;

	/**
	 * Creates the allowlist.
	 * @param classLoader the class loader for event types
	 * @param packages the names of packages (including their subpackages) or of
	 * individual types
	 */
	public RemoteEventTypes(ClassLoader classLoader, List<String> packages) {
		this.classLoader = classLoader;
		this.packages = List.copyOf(packages);
		this.scannedNames = SingletonSupplier.of(() -> scan(this.packages, classLoader));
	}

	/**
	 * Scans the class path for event types.
	 * @param packages the names of packages or of individual types
	 * @param classes the class loader, or {@code null} for the default one
	 * @return the class names
	 */
	public static Set<String> scan(List<String> packages, @Nullable ClassLoader classes) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.setResourceLoader(new DefaultResourceLoader(classes));
		scanner.addIncludeFilter(new AnnotationTypeFilter(RemoteEvent.class));
		Set<String> names = new TreeSet<>();
		for (String name : packages) {
			if (ClassUtils.isPresent(name, classes)) {
				names.add(name);
			}
			scanner.findCandidateComponents(name)
				.forEach((found) -> names.add(String.valueOf(found.getBeanClassName())));
		}
		return names;
	}

	/**
	 * Resolves an event type.
	 * @param name the class name (untrusted)
	 * @return the type, or {@code null} if it is not allowed or not on the class path
	 */
	@Nullable Class<?> find(String name) {
		Class<?> type = this.typesByName.get(name);
		if (type == null && this.packages.stream().anyMatch((it) -> name.equals(it) || name.startsWith(it + "."))) {
			boolean full = this.unknownNames.size() >= MAX_UNKNOWN_NAMES;
			// a native image has no class path to scan
			if (full && !NativeDetector.inNativeImage() && !this.scannedNames.obtain().contains(name)) {
				return null;
			}
			type = loadEventType(name);
			if (type != null) {
				this.typesByName.put(name, type);
			}
			else if (!full) {
				this.unknownNames.add(name);
			}
		}
		return type;
	}

	private @Nullable Class<?> loadEventType(String name) {
		try {
			Class<?> type = Class.forName(name, false, this.classLoader);
			return isRemote(type) ? type : null;
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return null;
		}
	}

	/** Returns whether a type is annotated with {@link RemoteEvent}. */
	static boolean isRemote(Class<?> type) {
		return type.isAnnotationPresent(RemoteEvent.class);
	}

}
