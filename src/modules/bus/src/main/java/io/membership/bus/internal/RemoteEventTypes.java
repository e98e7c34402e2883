package io.membership.bus.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

/**
 * Allowlist of the event types that other members may send: those annotated with
 * {@link RemoteEvent} in the configured packages. A type name received from the network
 * is never loaded unless it is in one of these packages. Thread-safe.
 */
public final class RemoteEventTypes {

	private final ClassLoader classes;

	private final List<String> packages;

	private final Map<String, Class<?>> known = new ConcurrentHashMap<>();

	/**
	 * Creates the allowlist.
	 * @param classes the class loader for event types
	 * @param packages the names of packages (including their subpackages) or of
	 * individual types
	 */
	public RemoteEventTypes(ClassLoader classes, List<String> packages) {
		this.classes = classes;
		this.packages = List.copyOf(packages);
	}

	/**
	 * Resolves an event type.
	 * @param name the class name (untrusted)
	 * @return the type, or {@code null} if it is not allowed or not on the class path
	 */
	@Nullable Class<?> find(String name) {
		Class<?> type = this.known.get(name);
		if (type == null && this.packages.stream().anyMatch((it) -> name.equals(it) || name.startsWith(it + "."))) {
			type = load(name);
			if (type != null) {
				this.known.put(name, type);
			}
		}
		return type;
	}

	private @Nullable Class<?> load(String name) {
		try {
			Class<?> type = Class.forName(name, false, this.classes);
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
