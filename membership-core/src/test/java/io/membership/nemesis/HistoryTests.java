package io.membership.nemesis;

import java.nio.file.Path;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class HistoryTests {

	@TempDir
	private Path folder;

	private History history;

	@BeforeEach
	void createHistory() {
		this.history = new History(this.folder.resolve("timeline.txt"));
	}

	@Test
	void aFailureNeedsAReason() {
		this.history.judge("a", failed("b"), true);
		assertThat(this.history.takeErrors()).containsExactly("a is told FAILED b, which was reachable");
	}

	@Test
	void aReasonAppliesToItsObserversUntilTheClusterHasConverged() {
		this.history.reason("a", "b");
		this.history.judge("a", failed("b"), true);
		assertThat(this.history.takeErrors()).isEmpty();
		this.history.judge("c", failed("b"), true);
		assertThat(this.history.takeErrors()).hasSize(1);
		this.history.reasonsEnd();
		this.history.judge("c", failed("b"), true);
		assertThat(this.history.takeErrors()).isEmpty();
		this.history.newsEnds();
		this.history.judge("a", failed("b"), true);
		assertThat(this.history.takeErrors()).hasSize(1);
	}

	@Test
	void aUserEventMustNotArriveTwice() {
		LoggedEvent event = new LoggedEvent(LoggedEvent.Kind.EVENT, "a-1");
		this.history.judge("a", event, true);
		assertThat(this.history.takeErrors()).isEmpty();
		this.history.judge("a", event, false);
		assertThat(this.history.takeErrors()).containsExactly("a is told EVENT a-1 twice");
	}

	private static LoggedEvent failed(String member) {
		return new LoggedEvent(LoggedEvent.Kind.FAILED, member);
	}

}
