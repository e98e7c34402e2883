package io.membership.leadership.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

import org.springframework.context.SmartLifecycle;

/** The roles of annotated methods and beans, with the beans to start. Thread-safe. */
public final class ElectedBeans {

	private final Map<String, Set<String>> byRole = new TreeMap<>();

	synchronized void add(String role) {
		beansOf(role);
	}

	synchronized void add(String role, String beanName) {
		beansOf(role).add(beanName);
	}

	private Set<String> beansOf(String role) {
		return this.byRole.computeIfAbsent(role, (name) -> new TreeSet<>());
	}

	synchronized Set<String> roles() {
		return Set.copyOf(this.byRole.keySet());
	}

	/** Returns the beans of a role in the order in which they start. */
	List<SmartLifecycle> of(String role, Function<String, SmartLifecycle> beans) {
		Set<String> names;
		synchronized (this) {
			names = Set.copyOf(this.byRole.getOrDefault(role, Set.of()));
		}
		return names.stream().sorted().map(beans).sorted(Comparator.comparingInt(SmartLifecycle::getPhase)).toList();
	}

}
