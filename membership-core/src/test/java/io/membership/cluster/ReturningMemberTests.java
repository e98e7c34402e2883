package io.membership.cluster;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member goes and returns, in the way that the seed decides; see
 * {@link ReturnScenario}. {@code -Dmembership.returns.seeds=2000} plays more seeds, and
 * {@code -Dmembership.returns.seed=N} plays one.
 */
@Tag("slow")
class ReturningMemberTests {

	private static final long DEFAULT_SEEDS = 300;

	private static final int REPORTED = 5;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.membership");

	private final Level level = this.logger.getLevel();

	@BeforeEach
	void quiet() {
		this.logger.setLevel(Level.ERROR);
	}

	@AfterEach
	void restore() {
		this.logger.setLevel(this.level);
	}

	@Test
	void everyMemberSeesOneDepartureAndOneReturnAndThenAFailure() {
		Long one = Long.getLong("membership.returns.seed");
		long start = (one != null) ? one : 1;
		long count = (one != null) ? 1 : Long.getLong("membership.returns.seeds", DEFAULT_SEEDS);
		Queue<String> failures = new ConcurrentLinkedQueue<>();
		LongStream.range(start, start + count).parallel().forEach((seed) -> {
			ReturnScenario scenario = new ReturnScenario(seed);
			try {
				scenario.play();
			}
			catch (AssertionError ex) {
				failures.add(scenario + "\n" + ex.getMessage());
			}
		});
		assertThat(failures.size()).as(() -> report(failures)).isZero();
	}

	private static String report(Queue<String> failures) {
		List<String> first = failures.stream().limit(REPORTED).toList();
		List<String> seeds = failures.stream().map((text) -> text.substring(0, text.indexOf('\n'))).toList();
		return String.join("\n", seeds) + "\n\n" + String.join("\n\n", first);
	}

}
