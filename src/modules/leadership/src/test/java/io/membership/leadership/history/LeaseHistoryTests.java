package io.membership.leadership.history;

import io.membership.leadership.history.LeaseHistory.Tenure;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaseHistoryTests {

	private final LeaseHistory history = new LeaseHistory();

	@Test
	void consecutiveLeadersAreAllowed() {
		this.history.read("one", "HELD 5 100 110\nHELD 5 100 200\n");
		this.history.read("two", "HELD 6 201 300\n");
		assertThat(this.history.tenures()).hasSize(2);
		assertThat(this.history.contradictions()).isEmpty();
	}

	@Test
	void overlappingLeadersAreDetected() {
		this.history.read("one", "HELD 5 100 200\n");
		this.history.read("two", "HELD 6 199 300\n");
		assertThat(this.history.contradictions()).hasSize(1);
	}

	@Test
	void aLowerTokenAfterAHigherOneIsDetected() {
		this.history.read("one", "HELD 6 100 200\n");
		this.history.read("two", "HELD 5 300 400\n");
		assertThat(this.history.contradictions()).hasSize(1);
	}

	@Test
	void aTokenSharedByTwoMembersIsDetected() {
		this.history.add(new Tenure("one", 5, 100, 200));
		this.history.add(new Tenure("two", 5, 300, 400));
		assertThat(this.history.contradictions()).isNotEmpty();
	}

	@Test
	void theTimeWithoutAHolderIsKnown() {
		this.history.read("one", "HELD 5 100 200\n");
		this.history.read("two", "HELD 6 230 300\n");
		assertThat(this.history.withoutHolder(0, 400)).hasNanos(230);
		assertThat(this.history.withoutHolder(150, 250)).hasNanos(30);
		assertThat(this.history.withoutHolder(300, 310)).hasNanos(10);
	}

}
