package io.membership.gossip.internal.direct;

import java.time.Duration;
import java.util.List;

import io.membership.gossip.internal.direct.DirectMembers.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Direct broadcast in clusters that are too large for one member to send to all. */
@Tag("slow")
class BroadcastTreeTests {

	private final DirectMembers cluster = new DirectMembers(600);

	private final Member sender = this.cluster.members.get(7);

	@Test
	void everyMemberGetsTheMessageOnceInTwoHops() {
		this.sender.publish("news");
		this.cluster.run(Duration.ofMillis(2));
		assertThat(this.cluster.without("news")).isEmpty();
		this.cluster.run(Duration.ofSeconds(1));
		assertThat(this.cluster.without("news")).isEmpty();
		assertThat(this.cluster.members.stream().mapToInt((member) -> member.packets).sum()).isEqualTo(599);
		assertThat(this.cluster.members).allSatisfy((member) -> assertThat(member.packets).isLessThanOrEqualTo(64));
	}

	@Test
	void eachSenderHasOtherRelays() {
		for (Member member : this.cluster.members) {
			member.publish("news");
		}
		this.cluster.run(Duration.ofSeconds(1));
		assertThat(this.cluster.members).extracting((member) -> member.delivered.size()).containsOnly(600);
		assertThat(this.cluster.members).extracting((member) -> member.packets)
			.allMatch((packets) -> packets > 300 && packets < 1200);
	}

	@Test
	void membersBehindAFailedRelayGetTheMessageFromAnyOther() {
		List<Member> relays = relays();
		assertThat(relays).hasSizeBetween(50, 64);
		relays.get(0).crashed = true;
		this.sender.publish("second");
		this.cluster.run(Duration.ofMillis(10));
		List<String> behind = this.cluster.without("first", "second");
		assertThat(behind).hasSizeBetween(5, 15).contains(relays.get(0).name);
		Member other = relays.get(1);
		this.cluster.members.forEach(other::digestTo);
		this.cluster.run(Duration.ofMillis(10));
		assertThat(this.cluster.without("first", "second")).containsExactly(relays.get(0).name);
	}

	@Test
	void noMemberDependsOnASuspect() {
		Member suspect = relays().get(0);
		suspect.crashed = true;
		this.sender.know(suspect, true);
		this.sender.publish("second");
		this.cluster.run(Duration.ofMillis(10));
		assertThat(this.cluster.without("first", "second")).containsExactly(suspect.name);
	}

	@Test
	void noMemberDependsOnANewOne() {
		Member newcomer = relays().get(0);
		this.sender.directBroadcast.remove(newcomer.name);
		this.sender.know(newcomer, false);
		newcomer.crashed = true;
		this.sender.publish("second");
		this.cluster.run(Duration.ofMillis(10));
		assertThat(this.cluster.without("first", "second")).containsExactly(newcomer.name);
	}

	@Test
	void aNewMemberGetsTheMessageAlthoughOnlyTheSenderKnowsIt() {
		List<Member> newcomers = this.cluster.members.subList(100, 120);
		for (Member newcomer : newcomers) {
			this.cluster.members.forEach((member) -> member.directBroadcast.remove(newcomer.name));
			this.sender.know(newcomer, false);
		}
		this.sender.publish("news");
		this.cluster.run(Duration.ofMillis(2));
		assertThat(this.cluster.without("news")).isEmpty();
	}

	@Test
	void aNewMemberGetsOnePacketAlthoughTheRelaysKnowIt() {
		for (Member newcomer : this.cluster.members.subList(100, 120)) {
			this.cluster.members.forEach((member) -> member.know(newcomer, false));
		}
		this.sender.publish("news");
		this.cluster.run(Duration.ofSeconds(1));
		assertThat(this.cluster.without("news")).isEmpty();
		assertThat(this.cluster.members.stream().mapToInt((member) -> member.packets).sum()).isEqualTo(599);
	}

	@Test
	void aNewMemberGetsTwoPacketsInItsSecondSecondAndDropsOne() {
		for (Member newcomer : this.cluster.members.subList(100, 120)) {
			this.cluster.members.forEach((member) -> member.know(newcomer, false));
		}
		this.cluster.run(Duration.ofMillis(1500));
		this.sender.publish("news");
		this.cluster.run(Duration.ofSeconds(1));
		assertThat(this.cluster.members.stream().mapToInt((member) -> member.packets).sum()).isBetween(600, 619);
		assertThat(this.cluster.members.subList(100, 120))
			.allSatisfy((member) -> assertThat(member.delivered).containsExactly("news"));
	}

	/** The members that pass the messages of the sender on. */
	private List<Member> relays() {
		this.sender.publish("first");
		this.cluster.run(Duration.ofSeconds(1));
		return this.cluster.members.stream().filter((member) -> member != this.sender && member.packets > 0).toList();
	}

}
