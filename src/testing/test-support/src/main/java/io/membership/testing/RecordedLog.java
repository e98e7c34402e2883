package io.membership.testing;

import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.LoggerFactory;

/** The lines that a part of the code logs until this record is closed. */
public final class RecordedLog implements AutoCloseable {

	private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

	private final Logger logger;

	private final Level before;

	/**
	 * Begins to record.
	 * @param name name of a logger
	 */
	public RecordedLog(String name) {
		this.logger = (Logger) LoggerFactory.getLogger(name);
		this.before = this.logger.getLevel();
		this.lines.start();
		this.logger.setLevel(Level.DEBUG);
		this.logger.setAdditive(false);
		this.logger.addAppender(this.lines);
	}

	/** Returns the messages of a level so far. */
	public List<String> at(Level level) {
		return List.copyOf(this.lines.list)
			.stream()
			.filter((line) -> line.getLevel() == level)
			.map(ILoggingEvent::getFormattedMessage)
			.toList();
	}

	@Override
	public void close() {
		this.logger.detachAppender(this.lines);
		this.logger.setAdditive(true);
		this.logger.setLevel(this.before);
	}

}
