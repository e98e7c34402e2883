package io.membership.gossip.internal.delegate;

import java.net.InetSocketAddress;
import java.time.Instant;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.internal.DefaultMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The net effect of the changes of one member that a slow listener receives. */
class NoticeTests {

	private final Notice.OverflowRule rule = new Notice.OverflowRule();

	@ParameterizedTest
	@CsvSource({ "JOINED, UPDATED, ALIVE, JOINED", "JOINED, SUSPECTED, SUSPECT, JOINED", "JOINED, FAILED, FAILED,",
			"JOINED, LEFT, LEFT,", "UPDATED, UPDATED, ALIVE, UPDATED", "UPDATED, SUSPECTED, SUSPECT, UPDATED",
			"UPDATED, LEFT, LEFT, LEFT", "SUSPECTED, FAILED, FAILED, FAILED", "SUSPECTED, RECOVERED, ALIVE, UPDATED",
			"RECOVERED, SUSPECTED, SUSPECT, UPDATED", "FAILED, JOINED, ALIVE, UPDATED" })
	void twoChangesBecomeOneOrNone(MemberChange first, MemberChange last, MemberStatus status, MemberChange net) {
		assertThat(this.rule.merge(change(first, MemberStatus.ALIVE), change(last, status)))
			.isEqualTo((net != null) ? change(net, status) : null);
	}

	@Test
	void messagesAndCallsCountWithTheirBytesAndAreNotMerged() {
		Notice message = new Notice.Message(new byte[3]);
		assertThat(this.rule.key(message)).isNull();
		assertThat(this.rule.sizeInBytes(message)).isEqualTo(3);
		assertThat(this.rule.sizeInBytes(new Notice.Call(Thread::yield, 5))).isEqualTo(5);
	}

	@Test
	void changesOfOneMemberShareAKey() {
		Notice alive = change(MemberChange.UPDATED, MemberStatus.ALIVE);
		Notice suspect = change(MemberChange.UPDATED, MemberStatus.SUSPECT);
		assertThat(alive).isNotEqualTo(suspect);
		assertThat(this.rule.key(alive)).isEqualTo(this.rule.key(suspect)).isEqualTo("a");
	}

	private static Notice change(MemberChange type, MemberStatus status) {
		return new Notice.Change(new MemberlistEvent(type, new DefaultMember("a", new InetSocketAddress("10.0.0.1", 1),
				status, new byte[0], 1, ProtocolVersions.UNKNOWN, Instant.EPOCH)));
	}

}
