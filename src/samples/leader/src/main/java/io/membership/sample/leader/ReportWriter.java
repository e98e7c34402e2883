package io.membership.sample.leader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneId;

import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipGrantedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Periodically appends a line to the report, on the leader only. */
@Component
class ReportWriter {

	private static final Logger logger = LoggerFactory.getLogger(ReportWriter.class);

	private final Leadership leadership;

	private final Path file;

	private final String nodeName;

	ReportWriter(Leadership leadership, @Value("${report.file}") Path file,
			@Value("${membership.node-name}") String nodeName) {
		this.leadership = leadership;
		this.file = file;
		this.nodeName = nodeName;
	}

	@LeaderElected("reports")
	@Scheduled(cron = "${report.schedule}")
	void write() throws IOException {
		long token = this.leadership.token("reports").orElse(0);
		String line = "%tT written by %s with token %d%n".formatted(LocalTime.now(ZoneId.systemDefault()),
				this.nodeName, token);
		Files.writeString(this.file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	@EventListener
	void onLeadershipGranted(LeadershipGrantedEvent event) {
		logger.info("{} writes the report from now on", this.nodeName);
	}

}
