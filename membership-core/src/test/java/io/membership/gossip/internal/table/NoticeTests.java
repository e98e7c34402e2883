package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.time.Instant;

import io.membership.gossip.Member;
import io.membership.gossip.MemberEvent;
import io.membership.gossip.MemberStatus;
import io.membership.gossip.ProtocolVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The net effect of the changes of one member that a slow listener receives. */
class NoticeTests {

	private final Notice.Rule rule = new Notice.Rule();

	@ParameterizedTest
	@CsvSource({ "JOINED, ALIVE, JOINED", "JOINED, SUSPECT, JOINED", "JOINED, FAILED,", "JOINED, LEFT,",
			"UPDATED, ALIVE, UPDATED", "UPDATED, SUSPECT, SUSPECTED", "UPDATED, LEFT, LEFT",
			"SUSPECTED, FAILED, FAILED", "SUSPECTED, ALIVE, UPDATED", "RECOVERED, SUSPECT, UPDATED",
			"FAILED, ALIVE, RECOVERED" })
	void twoChangesBecomeOneOrNone(MemberEvent.Type first, MemberStatus last, MemberEvent.Type net) {
		assertThat(this.rule.merge(change(first, MemberStatus.ALIVE), change(MemberEvent.Type.UPDATED, last)))
			.isEqualTo((net != null) ? change(net, last) : null);
	}

	@Test
	void messagesAndCallsCountWithTheirBytesAndAreNotMerged() {
		Notice message = new Notice.Message(new byte[3]);
		assertThat(this.rule.key(message)).isNull();
		assertThat(this.rule.bytes(message)).isEqualTo(3);
		assertThat(this.rule.bytes(new Notice.Call(Thread::yield, 5))).isEqualTo(5);
	}

	@Test
	void changesOfOneMemberShareAKey() {
		Notice alive = change(MemberEvent.Type.UPDATED, MemberStatus.ALIVE);
		Notice suspect = change(MemberEvent.Type.UPDATED, MemberStatus.SUSPECT);
		assertThat(alive).isNotEqualTo(suspect);
		assertThat(this.rule.key(alive)).isEqualTo(this.rule.key(suspect)).isEqualTo("a");
	}

	private static Notice change(MemberEvent.Type type, MemberStatus status) {
		return new Notice.Change(new MemberEvent(type, new Member("a", new InetSocketAddress("10.0.0.1", 1), status,
				new byte[0], 1, ProtocolVersions.UNKNOWN, Instant.EPOCH)));
	}

}
