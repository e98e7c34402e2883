package io.membership.leadership.internal.voter;

import java.util.List;
import java.util.UUID;

import io.membership.MemberStatus;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.voter.Bootstrap.Decision;
import io.membership.leadership.internal.voter.Bootstrap.Enter;
import io.membership.leadership.internal.voter.Bootstrap.Refuse;
import io.membership.leadership.internal.voter.Bootstrap.Wait;
import org.junit.jupiter.api.Test;

import static io.membership.leadership.internal.voter.GossipView.voter;
import static org.assertj.core.api.Assertions.assertThat;

class BootstrapTests {

	private static final UUID OLD_GROUP = new UUID(0, 1);

	private final VoterFile a = voter("a", 1, null);

	private final VoterFile b = voter("b", 2, null);

	private final VoterFile c = voter("c", 3, null);

	private final GossipView gossip = new GossipView();

	@Test
	void allVotersArriveAtTheSameGroupWhicheverEntersFirst() {
		Enter first = (Enter) decide(this.a, this.b, this.c);
		assertThat(first.group().voters()).containsExactly(this.a.id(), this.b.id(), this.c.id());
		assertThat(decide(this.b, this.a.withGroup(first.group()))).isEqualTo(first);
		assertThat(decide(this.c, this.b.withGroup(first.group()))).isEqualTo(first);
	}

	@Test
	void aMajorityOfEmptyVotersFormsNoGroup() {
		this.gossip.put(this.c, MemberStatus.FAILED);
		assertThat(decide(this.a, this.b)).isEqualTo(new Wait("waiting for the voters [c]"));
	}

	@Test
	void membersWithOtherNamesDoNotReplaceMissingVoters() {
		assertThat(decide(this.a, voter("d", 4, null), voter("e", 5, null)))
			.isEqualTo(new Wait("waiting for the voters [b, c]"));
	}

	@Test
	void anEmptyVoterReturnsOnlyThroughTheMajority() {
		assertThat(decide(this.a, voter("b", 2, OLD_GROUP))).isInstanceOf(Wait.class);
		assertThat(decide(this.a, voter("c", 3, OLD_GROUP))).isEqualTo(new Enter(new VoterGroup(OLD_GROUP, List.of())));
	}

	@Test
	void aSingleRemainingLogPreventsANewGroup() {
		assertThat(((Refuse) decide(this.a, this.b, voter("c", 3, OLD_GROUP))).reason()).contains("[c]",
				"Stop all voters");
	}

	@Test
	void aDifferentListIsRefusedEvenIfTheListsShareNoName() {
		VoterFile other = new VoterFile("x", this.a.storageId(), List.of("x"), null, List.of(), false);
		assertThat(((Refuse) decide(this.a, this.b, this.c, other)).reason()).contains("is [a, b, c] here",
				"differs on [x]");
		assertThat(decide(other)).isInstanceOf(Refuse.class);
	}

	private Decision decide(VoterFile self, VoterFile... others) {
		this.gossip.put(self);
		List.of(others).forEach(this.gossip::put);
		return Bootstrap.chooseGroup(self, this.gossip.voters().presentVoters());
	}

}
