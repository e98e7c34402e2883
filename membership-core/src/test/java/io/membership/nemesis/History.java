package io.membership.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.testing.LoadScaledTimeout;

/**
 * The events of all members in order, and those that were wrong. A member may be told of
 * a failure only while it has a reason: the other one is gone or does not reach it. After
 * the reason has ended, the news of it may still travel.
 */
final class History {

	/** How long news may travel. */
	private static final Duration TRAVEL = Duration.ofSeconds(12);

	private final Path timeline;

	private final List<String> errors = new ArrayList<>();

	/** By the name of a member, the names of those that may take it for failed. */
	private final Map<String, Set<String>> reasons = new HashMap<>();

	/** By the name of a member, until when all may still hear of its failure. */
	private final Map<String, Long> travelling = new HashMap<>();

	private final long start = System.nanoTime();

	/**
	 * Creates an empty history.
	 * @param timeline the file to which all is written
	 */
	History(Path timeline) {
		this.timeline = timeline;
	}

	/** Allows some members to take others for failed, until {@link #reasonsEnd}. */
	void reason(Collection<Node> observers, Collection<Node> subjects) {
		subjects.forEach((subject) -> observers.forEach((observer) -> reason(observer.name(), subject.name())));
	}

	void reason(String observer, String subject) {
		this.reasons.computeIfAbsent(subject, (name) -> new HashSet<>()).add(observer);
	}

	/** Ends the reasons. The news of failures may still travel. */
	void reasonsEnd() {
		long until = System.nanoTime() + LoadScaledTimeout.of(TRAVEL).toNanos();
		this.reasons.keySet().forEach((name) -> this.travelling.put(name, until));
		this.reasons.clear();
	}

	/**
	 * Ends the time in which news of failures may still travel. When all see all, each
	 * member has contradicted them.
	 */
	void newsEnds() {
		this.travelling.clear();
	}

	/** Reads what the members have printed since the last call. */
	void read(Collection<Node> nodes) {
		for (Node node : nodes) {
			for (LoggedEvent logged : node.run().news()) {
				judge(node.name(), logged, node.run().apply(logged));
			}
		}
	}

	/**
	 * Checks an event of a member.
	 * @param isNew whether it changes what the member knows
	 */
	void judge(String observer, LoggedEvent logged, boolean isNew) {
		String text = observer + " is told " + logged.what() + " " + logged.subject();
		if (logged.what() == LoggedEvent.Kind.EVENT) {
			if (!isNew) {
				error(text + " twice");
			}
			return;
		}
		note(text);
		if (logged.what() == LoggedEvent.Kind.LEFT) {
			error(text + ", which did not leave");
		}
		else if (logged.what() == LoggedEvent.Kind.FAILED && !isJustified(observer, logged.subject())) {
			error(text + ", which was reachable");
		}
	}

	private boolean isJustified(String observer, String subject) {
		Long until = this.travelling.get(subject);
		return this.reasons.getOrDefault(subject, Set.of()).contains(observer)
				|| (until != null && System.nanoTime() - until < 0);
	}

	private void error(String text) {
		note("ERROR: " + text);
		this.errors.add(text);
	}

	void note(String text) {
		double seconds = Duration.ofNanos(System.nanoTime() - this.start).toMillis() / 1000.0;
		try {
			Files.writeString(this.timeline, "%7.2f s  %s%n".formatted(seconds, text), StandardOpenOption.CREATE,
					StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns what was wrong since the last call. */
	List<String> takeErrors() {
		List<String> taken = List.copyOf(this.errors);
		this.errors.clear();
		return taken;
	}

}
