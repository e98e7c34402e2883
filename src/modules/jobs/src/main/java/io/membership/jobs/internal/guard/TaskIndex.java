package io.membership.jobs.internal.guard;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.config.Task;

/**
 * Spring's tasks by their description, so that startup does not scan all of them for each
 * job. Thread-safe.
 */
final class TaskIndex {

	private volatile @Nullable Map<String, List<Task>> tasksByDescription;

	/** Call this when Spring is about to add tasks. */
	void invalidate() {
		this.tasksByDescription = null;
	}

	List<Task> find(String description, Supplier<List<Task>> allTasks) {
		Map<String, List<Task>> index = this.tasksByDescription;
		if (index == null) {
			index = allTasks.get().stream().collect(Collectors.groupingBy(Task::toString));
			this.tasksByDescription = index;
		}
		return index.getOrDefault(description, List.of());
	}

}
