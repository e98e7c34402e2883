package io.membership.nemesis;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.membership.testing.TestProcess;

/** One process of a node, and the events that it has logged. */
final class Run {

	private final TestProcess process;

	private final Path log;

	/** Where the part of the log begins that was not read yet. */
	private long offset;

	/** Names of the members that it was told to be present. */
	private final Set<String> present = new TreeSet<>();

	private final Set<String> events = new HashSet<>();

	Run(String name, TestProcess process, Path log) {
		this.process = process;
		this.log = log;
		this.present.add(name);
	}

	/** Returns the events that the process has logged since the last call. */
	List<LoggedEvent> news() {
		List<LoggedEvent> news = new ArrayList<>();
		for (String line : newLines()) {
			LoggedEvent logged = LoggedEvent.of(line);
			if (logged != null) {
				news.add(logged);
			}
		}
		return news;
	}

	private List<String> newLines() {
		try (RandomAccessFile file = new RandomAccessFile(this.log.toFile(), "r")) {
			byte[] bytes = new byte[(int) (file.length() - this.offset)];
			file.seek(this.offset);
			file.readFully(bytes);
			String text = new String(bytes, StandardCharsets.ISO_8859_1);
			// the rest is still being written
			String complete = text.substring(0, text.lastIndexOf('\n') + 1);
			this.offset += complete.length();
			return complete.lines().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Applies an event of the process.
	 * @return whether it is new
	 */
	boolean apply(LoggedEvent logged) {
		return switch (logged.what()) {
			case JOINED -> this.present.add(logged.subject());
			case FAILED, LEFT -> this.present.remove(logged.subject());
			case EVENT -> this.events.add(logged.subject());
		};
	}

	Set<String> present() {
		return this.present;
	}

	Set<String> events() {
		return this.events;
	}

	TestProcess process() {
		return this.process;
	}

}
