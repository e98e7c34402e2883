package io.membership.testing;

import java.util.List;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.LoggerFactory;

/** The lines that a part of the code logs until this record is closed. */
public final class RecordedLog implements AutoCloseable {

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	private final Logger logger;

	private final Level originalLevel;

	/**
	 * Begins to record at the DEBUG level and above.
	 * @param name name of a logger
	 */
	public RecordedLog(String name) {
		this(name, Level.DEBUG);
	}

	/**
	 * Begins to record.
	 * @param name name of a logger
	 * @param threshold the lowest level to record
	 */
	public RecordedLog(String name, Level threshold) {
		this.logger = (Logger) LoggerFactory.getLogger(name);
		this.originalLevel = this.logger.getLevel();
		this.appender.start();
		this.logger.setLevel(threshold);
		this.logger.setAdditive(false);
		this.logger.addAppender(this.appender);
	}

	/** Returns all messages so far. */
	public List<String> messages() {
		return events().map(ILoggingEvent::getFormattedMessage).toList();
	}

	/** Returns the messages of a level so far. */
	public List<String> messagesAt(Level level) {
		return events().filter((line) -> line.getLevel() == level).map(ILoggingEvent::getFormattedMessage).toList();
	}

	/** Returns all messages so far, each followed by its stack trace if it has one. */
	public List<String> messagesWithStackTraces() {
		return events()
			.map((line) -> line.getFormattedMessage() + ThrowableProxyUtil.asString(line.getThrowableProxy()))
			.toList();
	}

	private Stream<ILoggingEvent> events() {
		// the appender holds this lock while it adds an event
		synchronized (this.appender) {
			return List.copyOf(this.appender.list).stream();
		}
	}

	@Override
	public void close() {
		this.logger.detachAppender(this.appender);
		this.logger.setAdditive(true);
		this.logger.setLevel(this.originalLevel);
	}

}
