package io.membership.leadership.internal.voter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

import io.membership.MemberStatus;
import io.membership.leadership.internal.voter.Founding.Decision;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FoundingTests {

	private final Founding founding = new Founding(3);

	private final GossipView gossip = new GossipView();

	private final List<VoterFile> voters = new ArrayList<>();

	@Test
	void waitsForEnoughVoters() {
		add("a", "b");
		assertThat(decide(0)).isEqualTo(new Decision.Wait("2 of 3 voters are present"));
	}

	@Test
	void theFirstVoterProposesTheOthersAgreeAndAllStart() {
		add("a", "b", "c");
		assertThat(decide(1)).isInstanceOf(Decision.Wait.class);
		agree(0);
		assertThat(decide(0)).isInstanceOf(Decision.Wait.class);
		agree(1);
		agree(2);
		for (int i = 0; i < 3; i++) {
			assertThat(decide(i)).isEqualTo(new Decision.Begin());
		}
	}

	@Test
	void anAdditionalVoterJoinsTheExistingGroupOnceItHasStarted() {
		add("a", "b", "c", "d");
		agree(0);
		agree(1);
		agree(2);
		assertThat(decide(3)).isInstanceOf(Decision.Wait.class);
		begin(0);
		assertThat(decide(3)).isEqualTo(new Decision.Join(this.voters.get(0).group()));
	}

	@Test
	void anEmptyVoterNeitherFoundsNorJoinsAGroupNextToOneWhoseVotersHaveFailed() {
		UUID group = UUID.randomUUID();
		this.gossip.put(GossipView.voter("x", 7, group), MemberStatus.FAILED);
		this.gossip.put(GossipView.voter("y", 8, group), MemberStatus.FAILED);
		add("a", "b", "c");
		assertThat(decide(0)).isEqualTo(new Decision.Wait(
				"there is a group, but its voters have failed. Restart them, or force them to leave"));
	}

	@Test
	void aGroupHasEndedOnlyWhenAllItsVotersHaveLeft() {
		UUID group = UUID.randomUUID();
		assertThat(Founding.hasEnded(group, this.gossip.voters().all())).isFalse();
		this.gossip.put(GossipView.voter("x", 7, group), MemberStatus.LEFT);
		this.gossip.put(GossipView.voter("y", 8, group), MemberStatus.FAILED);
		assertThat(Founding.hasEnded(group, this.gossip.voters().all())).isFalse();
		this.gossip.put(GossipView.voter("y", 8, group), MemberStatus.LEFT);
		assertThat(Founding.hasEnded(group, this.gossip.voters().all())).isTrue();
	}

	@Test
	void noGroupFormsWhileThereAreEnoughVotersForTwo() {
		add("a", "b", "c", "d", "e", "f");
		assertThat(decide(0)).isInstanceOfSatisfying(Decision.Wait.class,
				(wait) -> assertThat(wait.reason()).startsWith("there are 6 voters").contains("fewer than 6"));
		this.gossip.remove("f");
		assertThat(decide(0)).isInstanceOf(Decision.Agree.class);
	}

	@Test
	void aVoterGivesUpAGroupWhoseFounderBelongsToAnother() {
		add("a", "b", "c", "d");
		agree(0);
		this.gossip.put(this.voters.get(1).founding(UUID.randomUUID(), List.of()));
		assertThat(decide(0)).isEqualTo(new Decision.GiveUp());
	}

	@Test
	void aVoterGivesUpAGroupWhoseFounderHasLostItsStorage() {
		add("a", "b", "c");
		agree(0);
		this.gossip.put(GossipView.voter("b", 9, null));
		assertThat(decide(0)).isEqualTo(new Decision.GiveUp());
	}

	@Test
	void aVoterStartsInARunningGroupEvenIfItsFoundersHaveSinceLostTheirStorage() {
		add("a", "b", "c");
		agree(0);
		agree(1);
		agree(2);
		begin(2);
		this.gossip.put(GossipView.voter("b", 9, null));
		assertThat(decide(0)).isEqualTo(new Decision.Begin());
	}

	@Test
	void oneVoterIsEnoughIfOneIsExpected() {
		VoterFile alone = GossipView.voter("a", 0, null);
		this.gossip.put(alone);
		assertThat(new Founding(1).decide(alone, this.gossip.voters().all())).isInstanceOf(Decision.Agree.class);
	}

	/**
	 * Each voter sees others appear in its own order, and decides at any moment. Later
	 * all see all.
	 */
	@Test
	void oneGroupStartsRegardlessOfWhatTheVotersHaveSeen() {
		int givenUp = 0;
		for (int seed = 0; seed < 300; seed++) {
			Random random = new Random(seed);
			this.voters.clear();
			for (String name : List.of("a", "b", "c", "d")) {
				this.voters.add(GossipView.voter(name, this.voters.size(), null));
			}
			Set<UUID> begun = new HashSet<>();
			for (int step = 0; step < 200; step++) {
				int index = random.nextInt(4);
				boolean all = step > 60;
				GossipView partial = new GossipView();
				partial.put(this.voters.get(index));
				this.voters.stream().filter((voter) -> all || random.nextInt(4) > 0).forEach(partial::put);
				VoterFile voter = this.voters.get(index);
				if (!voter.started()) {
					Decision decision = this.founding.decide(voter, partial.voters().all());
					this.voters.set(index, after(voter, decision));
					givenUp += (decision instanceof Decision.GiveUp) ? 1 : 0;
				}
				this.voters.stream().filter(VoterFile::started).map(VoterFile::group).forEach(begun::add);
			}
			assertThat(begun).as("seed %d", seed).hasSize(1);
			assertThat(this.voters).as("seed %d", seed).allMatch((voter) -> begun.contains(voter.group()));
		}
		assertThat(givenUp).isPositive();
	}

	private static VoterFile after(VoterFile voter, Decision decision) {
		if (decision instanceof Decision.Agree agree) {
			return voter.founding(agree.group(), agree.founders());
		}
		if (decision instanceof Decision.Join join) {
			return voter.founding(join.group(), List.of());
		}
		if (decision instanceof Decision.GiveUp) {
			return voter.again();
		}
		return (decision instanceof Decision.Begin && !voter.founders().isEmpty()) ? voter.begun() : voter;
	}

	private void add(String... names) {
		for (String name : names) {
			VoterFile voter = GossipView.voter(name, this.voters.size(), null);
			this.voters.add(voter);
			this.gossip.put(voter);
		}
	}

	private Decision decide(int index) {
		return this.founding.decide(this.voters.get(index), this.gossip.voters().all());
	}

	private void agree(int index) {
		Decision.Agree agree = (Decision.Agree) decide(index);
		VoterFile agreed = this.voters.get(index).founding(agree.group(), agree.founders());
		this.voters.set(index, agreed);
		this.gossip.put(agreed);
	}

	private void begin(int index) {
		VoterFile begun = this.voters.get(index).begun();
		this.voters.set(index, begun);
		this.gossip.put(begun);
	}

}
