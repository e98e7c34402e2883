package io.membership.leadership.internal.voter;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.membership.MemberStatus;
import io.membership.leadership.internal.session.VoterConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CustodianTests {

	private static final UUID GROUP = UUID.randomUUID();

	private static final VoterFile A = GossipView.voter("a", 0, GROUP);

	private static final VoterFile B = GossipView.voter("b", 1, GROUP);

	private static final VoterFile C = GossipView.voter("c", 2, GROUP);

	private static final VoterFile D = GossipView.voter("d", 3, null).founding(GROUP, List.of());

	private static final List<String> ABC = List.of(A.id(), B.id(), C.id());

	private final GossipView gossip = new GossipView();

	private final Custodian custodian = new Custodian(this.gossip.voters(),
			new VoterConnection(new NoEngine(), Optional::empty), new ReplicatedTable(() -> 0, () -> 1), GROUP, 3);

	@BeforeEach
	void begin() {
		List.of(A, B, C).forEach(this.gossip::put);
	}

	@Test
	void aFailedVoterStays() {
		this.gossip.put(C, MemberStatus.FAILED);
		this.gossip.put(D);
		assertThat(this.custodian.next(ABC)).isEmpty();
	}

	@Test
	void aLeavingVoterIsReplacedByASpare() {
		this.gossip.put(C, MemberStatus.LEAVING);
		this.gossip.put(D);
		assertThat(this.custodian.next(ABC)).contains(List.of(A.id(), B.id()));
		assertThat(this.custodian.next(List.of(A.id(), B.id()))).contains(List.of(A.id(), B.id(), D.id()));
	}

	@Test
	void theLastVoterLeavesOnlyAfterASpareHasASeat() {
		this.gossip.put(A, MemberStatus.LEAVING);
		assertThat(this.custodian.next(List.of(A.id()))).isEmpty();
		this.gossip.put(D);
		assertThat(this.custodian.next(List.of(A.id()))).contains(List.of(A.id(), D.id()));
		assertThat(this.custodian.next(List.of(A.id(), D.id()))).contains(List.of(D.id()));
	}

	@Test
	void aLeavingVoterKeepsItsSeatIfTheRestWouldHaveNoMajority() {
		this.gossip.put(B, MemberStatus.FAILED);
		this.gossip.put(C, MemberStatus.LEAVING);
		assertThat(this.custodian.next(ABC)).isEmpty();
	}

	@Test
	void aCrashedVoterLosesItsSeatOnlyToASpare() {
		this.gossip.crash(C);
		assertThat(this.custodian.next(ABC)).isEmpty();
		this.gossip.put(D);
		assertThat(this.custodian.next(ABC)).contains(List.of(A.id(), B.id()));
	}

	@Test
	void aVoterThatHasHadASeatIsNotAddedUnderTheSameId() {
		assertThat(this.custodian.next(List.of(A.id(), B.id()))).isEmpty();
	}

	@Test
	void aVoterThatThisMemberHasNotMetStays() {
		this.gossip.remove("c");
		this.gossip.put(D);
		assertThat(this.custodian.next(ABC)).isEmpty();
	}

	@Test
	void aForgottenVoterIsRemovedAndThenReplaced() {
		this.gossip.remove("c");
		this.gossip.put(D);
		this.custodian.forgotten("c");
		assertThat(this.custodian.next(ABC)).contains(List.of(A.id(), B.id()));
		assertThat(this.custodian.next(List.of(A.id(), B.id()))).contains(List.of(A.id(), B.id(), D.id()));
		assertThat(this.custodian.next(List.of(A.id(), B.id(), D.id()))).isEmpty();
	}

	@Test
	void aForgottenVoterThatReturnsStays() {
		this.custodian.forgotten("c");
		assertThat(this.custodian.next(ABC)).isEmpty();
	}

	@Test
	void aVoterOfAnotherGroupIsNotAdded() {
		this.gossip.put(GossipView.voter("c", 9, null).founding(UUID.randomUUID(), List.of()));
		this.gossip.put(GossipView.voter("d", 3, null).founding(UUID.randomUUID(), List.of()));
		assertThat(this.custodian.next(ABC)).isEmpty();
		assertThat(this.custodian.next(List.of(A.id(), B.id()))).isEmpty();
	}

	@Test
	void aVoterWithAnEmptyDirectoryTakesItsOldPlace() {
		VoterFile again = GossipView.voter("c", 9, null).founding(GROUP, List.of());
		this.gossip.put(again);
		assertThat(this.custodian.next(ABC)).contains(List.of(A.id(), B.id(), again.id()));
	}

}
