package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.Set;

import ch.qos.logback.classic.Level;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

class TrainingRunTests {

	@ParameterizedTest
	@CsvSource({ "onRefresh, -XX:AOTCacheOutput=a.aot, true", "onRefresh, -XX:AOTMode=record, true",
			"onrefresh, -XX:ArchiveClassesAtExit=a.jsa, true", "onRefresh, -Xmx1g, false",
			"onRefresh, -XX:AOTCache=a.aot, false", "onRefresh, -XX:CRaCCheckpointTo=checkpoint, false",
			", -XX:AOTCacheOutput=a.aot, false", ", -XX:CRaCCheckpointTo=checkpoint, false" })
	void onlyAJvmThatRecordsClassesAndExitsOnRefreshIsInTraining(String exit, String option, boolean training) {
		assertThat(TrainingRun.isActive(exit, () -> List.of("-Xss1m", option))).isEqualTo(training);
	}

	@Test
	void theMembersLogNothingAndLeaveNoThreadOrLogLevelBehind() {
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (RecordedLog log = new RecordedLog("io.membership", Level.INFO)) {
			TrainingRun.rehearse(logging);
			eventually(() -> assertThat(Thread.getAllStackTraces().keySet())
				.filteredOn((thread) -> thread.getName().startsWith("membership-"))
				.allMatch(before::contains));
			assertThat(log.messages()).noneMatch((message) -> message.contains("training-"));
			assertThat(logging.getLoggerConfiguration("io.membership").getConfiguredLevel()).isEqualTo(LogLevel.INFO);
		}
	}

}
