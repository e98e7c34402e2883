package io.membership.bus;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The types of events that other members may send: those annotated with
 * {@link RemoteEvent} in some packages. A name from the network that is in none of them
 * loads no class. Thread-safe.
 */
@Internal
public final class RemoteEventTypes {

	private final ClassLoader classes;

	private final List<String> packages;

	private final Map<String, Class<?>> known = new ConcurrentHashMap<>();

	/**
	 * Creates the types.
	 * @param classes loads them
	 * @param packages the names of packages, whose subpackages count, too, or of types
	 */
	public RemoteEventTypes(ClassLoader classes, List<String> packages) {
		this.classes = classes;
		this.packages = List.copyOf(packages);
	}

	/**
	 * Finds a type.
	 * @param name its name, untrusted text
	 * @return the type; {@code null} if it is not allowed, or this application has none
	 * of that name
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

	/** Returns whether a type is annotated. */
	static boolean isRemote(Class<?> type) {
		return type.isAnnotationPresent(RemoteEvent.class);
	}

}
