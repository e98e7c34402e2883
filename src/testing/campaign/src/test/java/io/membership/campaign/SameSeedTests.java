package io.membership.campaign;

import java.nio.file.Path;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.membership.testing.ProgramResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A seed replays exactly. This test waits for a process in real time, so it must not have
 * the tag {@code simulation}: CI gives those tests only idle processors.
 */
@Tag("slow")
class SameSeedTests {

	@Test
	void aSeedProducesTheSameRunOnEveryJvm() {
		ProgramResult other = ProgramResult.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-cp", System.getProperty("java.class.path"), SameSeed.class.getName());
		Logger logger = (Logger) LoggerFactory.getLogger("io.membership");
		Level level = logger.getLevel();
		logger.setLevel(Level.ERROR);
		try {
			assertThat(other.output().strip()).endsWith(SameSeed.hashes());
		}
		finally {
			logger.setLevel(level);
		}
	}

}
