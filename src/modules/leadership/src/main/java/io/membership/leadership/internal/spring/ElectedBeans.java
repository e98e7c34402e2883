package io.membership.leadership.internal.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;

/** The annotated lifecycle beans by role. Thread-safe. */
public final class ElectedBeans {

	private final Map<String, Set<String>> beanNamesByRole = new TreeMap<>();

	synchronized void add(String role, String beanName) {
		this.beanNamesByRole.computeIfAbsent(role, (name) -> new TreeSet<>()).add(beanName);
	}

	synchronized Set<String> roles() {
		return Set.copyOf(this.beanNamesByRole.keySet());
	}

	/** Returns the beans of a role in the order in which they start. */
	List<Lifecycle> beansInStartOrder(String role, Function<String, Lifecycle> beans) {
		Set<String> names;
		synchronized (this) {
			names = Set.copyOf(this.beanNamesByRole.getOrDefault(role, Set.of()));
		}
		return names.stream()
			.sorted()
			.map(beans)
			.sorted(Comparator.comparingInt((bean) -> (bean instanceof Phased phased) ? phased.getPhase() : 0))
			.toList();
	}

}
