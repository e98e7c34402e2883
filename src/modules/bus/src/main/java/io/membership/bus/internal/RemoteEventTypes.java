package io.membership.bus.internal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.function.SingletonSupplier;

/**
 * Allowlist of the event types that other members may send: those annotated with
 * {@link RemoteEvent} that are in the configured packages or that a listener names. Any
 * other type name received from the network is never loaded. Thread-safe.
 */
public final class RemoteEventTypes {

	/**
	 * Limits failed class lookups. A class loader keeps a lock object for every name that
	 * it was asked for, so a peer that sends made-up names could fill the heap.
	 */
	private static final int MAX_UNKNOWN_NAMES = 1000;

	/** Asked for every application event. A Boolean pins no class loader. */
	private static final ClassValue<Boolean> REMOTE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return AnnotationUtils.findAnnotation(type, RemoteEvent.class) != null;
		}

	};

	private final ClassLoader classLoader;

	private final List<String> packages;

	private final Map<String, Class<?>> typesByName = new ConcurrentHashMap<>();

	private final Set<String> unknownNames = ConcurrentHashMap.newKeySet();

	/** The only types that are accepted after too many unknown names. */
	private final SingletonSupplier<List<Class<?>>> scannedTypes;

	private final ConcurrentLruCache<String, Boolean> namesWithListener = new ConcurrentLruCache<>(MAX_UNKNOWN_NAMES,
			this::matchesListener);

	private volatile List<Class<?>> listenedTypes = List.of();

	/**
	 * Creates the allowlist.
	 * @param classLoader the class loader for event types
	 * @param packages the names of packages (including their subpackages) or of
	 * individual types
	 */
	public RemoteEventTypes(ClassLoader classLoader, List<String> packages) {
		this.classLoader = classLoader;
		this.packages = List.copyOf(packages);
		this.scannedTypes = SingletonSupplier.of(() -> scan(this.packages, new DefaultResourceLoader(classLoader)));
	}

	/**
	 * Scans the class path for event types.
	 * @param packages the names of packages or of individual types
	 * @param resources provides the class files
	 * @return the types
	 */
	public static List<Class<?>> scan(List<String> packages, ResourceLoader resources) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.setResourceLoader(resources);
		scanner.addIncludeFilter(new AnnotationTypeFilter(RemoteEvent.class, true, true));
		ClassLoader classes = resources.getClassLoader();
		Set<String> names = new TreeSet<>();
		for (String name : packages) {
			if (ClassUtils.isPresent(name, classes)) {
				names.add(name);
			}
			scanner.findCandidateComponents(name)
				.forEach((found) -> names.add(String.valueOf(found.getBeanClassName())));
		}
		return names.stream().<Class<?>>map((name) -> ClassUtils.resolveClassName(name, classes)).toList();
	}

	/** Accepts the types that the listeners name. Called before any event is decoded. */
	void acceptTypesOf(RemoteEventListeners listeners) {
		this.listenedTypes = listeners.payloadTypes().toList();
		this.listenedTypes.stream()
			.filter(RemoteEventTypes::isRemote)
			.forEach((type) -> this.typesByName.put(type.getName(), type));
	}

	/**
	 * Returns whether a listener would receive an event type that is not accepted. Reads
	 * class files instead of loading the type.
	 * @param name the class name (untrusted)
	 */
	boolean hasListener(String name) {
		return this.namesWithListener.get(name);
	}

	private boolean matchesListener(String name) {
		MetadataReaderFactory classFiles = new CachingMetadataReaderFactory(this.classLoader);
		try {
			MetadataReader event = classFiles.getMetadataReader(name);
			for (Class<?> listened : this.listenedTypes) {
				if (new AssignableTypeFilter(listened).match(event, classFiles)) {
					return true;
				}
			}
			return false;
		}
		catch (IOException ex) {
			// Usually the event of another application.
			return false;
		}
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
			// A native image has no class path to scan.
			if (full && !NativeDetector.inNativeImage()
					&& this.scannedTypes.obtain().stream().noneMatch((it) -> it.getName().equals(name))) {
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

	/** Returns whether a type or a supertype is annotated with {@link RemoteEvent}. */
	public static boolean isRemote(Class<?> type) {
		return REMOTE.get(type);
	}

	/** Rejects a class whose instances a receiver cannot restore. */
	static void requireSendable(Class<?> type) {
		Assert.isTrue(!ApplicationEvent.class.isAssignableFrom(type), () -> type.getName()
				+ " is annotated with @RemoteEvent and extends ApplicationEvent, whose source cannot be serialized. "
				+ "Use a record or a plain class instead");
		Assert.isTrue(type.getTypeParameters().length == 0, () -> type.getName()
				+ " is a @RemoteEvent with type parameters, which receivers cannot restore. Use concrete types");
	}

}
