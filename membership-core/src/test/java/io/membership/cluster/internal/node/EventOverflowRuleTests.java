package io.membership.cluster.internal.node;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.RunningListeners;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a slow listener hears of. */
class EventOverflowRuleTests {

	private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 1);

	private final MailboxMetrics figures = new MailboxMetrics();

	private final Deque<Runnable> work = new ArrayDeque<>();

	private final List<String> heard = new ArrayList<>();

	private final Mailbox<SerfEvent> mailbox = new Mailbox<>("test", this::hear, this.work::add,
			new Mailbox.Limits(3, 100), new EventOverflowRule(), this.figures, new RunningListeners(), () -> 0L);

	@ParameterizedTest
	@CsvSource({ "JOINED, JOINED, JOINED", "JOINED, UPDATED, JOINED", "JOINED, LEFT, LEFT", "JOINED, FAILED, FAILED",
			"JOINED, REAPED, REAPED", "UPDATED, JOINED, UPDATED", "UPDATED, UPDATED, UPDATED",
			"UPDATED, FAILED, FAILED", "LEFT, JOINED, UPDATED", "LEFT, REAPED, REAPED", "FAILED, JOINED, UPDATED",
			"FAILED, LEFT, LEFT", "FAILED, FAILED, FAILED", "FAILED, REAPED, REAPED", "REAPED, JOINED, JOINED",
			"REAPED, FAILED, FAILED" })
	void severalEventsOfAMemberBecomeTheirNetEffect(MemberChange first, MemberChange last, MemberChange net) {
		SerfEvent merged = new EventOverflowRule().merge(change(first, "a"), change(last, "a"));
		assertThat(merged).isInstanceOfSatisfying(SerfEvent.MembersChanged.class,
				(event) -> assertThat(event.type()).isEqualTo(net));
	}

	@Test
	void theLastStateOfAMemberIsNeverLost() {
		user("e0");
		user("e1");
		put(MemberChange.JOINED, "a");
		for (int i = 0; i < 100; i++) {
			put(MemberChange.FAILED, "a");
			put(MemberChange.JOINED, "a");
			put(MemberChange.JOINED, "b");
			put(MemberChange.UPDATED, "b");
			put(MemberChange.FAILED, "c");
		}
		assertThat(this.figures.depth()).isLessThan(10);
		catchUp();
		assertThat(this.heard).containsExactly("e0", "e1", "JOINED a", "JOINED b", "FAILED c");
	}

	@Test
	void theRemainingEventShowsTheLatestStateOfTheMember() {
		SerfEvent last = new SerfEvent.MembersChanged(MemberChange.UPDATED, List.of(member("a", "now")));
		SerfEvent merged = new EventOverflowRule().merge(change(MemberChange.UPDATED, "a"), last);
		assertThat(merged).isEqualTo(last);
	}

	@Test
	void membersThatAreForgottenDoNotFillTheMemory() {
		for (int i = 0; i < 10_000; i++) {
			put(MemberChange.JOINED, "m" + i);
			put(MemberChange.FAILED, "m" + i);
			put(MemberChange.REAPED, "m" + i);
		}
		assertThat(this.figures.depth()).isLessThan(10);
	}

	@Test
	void coalescedEventsAreSplitWhenTheQueueIsFull() {
		put(MemberChange.JOINED, "a");
		user("x");
		user("y");
		this.mailbox.put(new SerfEvent.MembersChanged(MemberChange.FAILED, List.of(member("a", ""), member("b", ""))));
		catchUp();
		assertThat(this.heard).containsExactly("FAILED a", "x", "y", "FAILED b");
	}

	@Test
	void onlyTheLatestNameConflictIsKept() {
		Stream.of("x", "y", "z").forEach(this::user);
		this.mailbox.put(new SerfEvent.NameConflict("me", ADDRESS, 3, 2, false));
		this.mailbox.put(new SerfEvent.NameConflict("me", ADDRESS, 3, 1, true));
		catchUp();
		assertThat(this.heard).containsExactly("x", "y", "z", "lost true");
	}

	@Test
	void anUpdateDuringASuspicionIsNotLost() {
		Stream.of("x", "y", "z").forEach(this::user);
		put(MemberChange.SUSPECTED, "a");
		put(MemberChange.UPDATED, "a");
		put(MemberChange.RECOVERED, "a");
		put(MemberChange.SUSPECTED, "b");
		put(MemberChange.RECOVERED, "b");
		put(MemberChange.SUSPECTED, "b");
		catchUp();
		assertThat(this.heard).containsExactly("x", "y", "z", "UPDATED a", "SUSPECTED b");
	}

	@Test
	void aSuspicionAndAChangeOfAMemberBecomeTheirNetEffect() {
		Stream.of("x", "y", "z").forEach(this::user);
		put(MemberChange.JOINED, "new");
		put(MemberChange.SUSPECTED, "new");
		put(MemberChange.UPDATED, "known");
		put(MemberChange.SUSPECTED, "known");
		put(MemberChange.SUSPECTED, "lost");
		put(MemberChange.FAILED, "lost");
		put(MemberChange.SUSPECTED, "back");
		put(MemberChange.FAILED, "back");
		put(MemberChange.JOINED, "back");
		catchUp();
		assertThat(this.heard).containsExactly("x", "y", "z", "JOINED new", "UPDATED known", "FAILED lost",
				"UPDATED back");
	}

	@Test
	void userEventsAreDroppedBasedOnCountAndSize() {
		this.mailbox.put(new SerfEvent.User(1, "large", new byte[90], false));
		this.mailbox.put(new SerfEvent.User(1, "larger", new byte[10], false));
		user("x");
		user("y");
		user("z");
		assertThat(this.figures.dropped()).isEqualTo(2);
		catchUp();
		assertThat(this.heard).containsExactly("large", "x", "y");
	}

	private void hear(SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			this.heard.add(change.type() + " " + change.members().get(0).name());
		}
		else if (event instanceof SerfEvent.User user) {
			this.heard.add(user.name());
		}
		else if (event instanceof SerfEvent.NameConflict conflict) {
			this.heard.add("lost " + conflict.lost());
		}
	}

	private void user(String name) {
		this.mailbox.put(new SerfEvent.User(1, name, new byte[0], false));
	}

	private void put(MemberChange type, String name) {
		this.mailbox.put(change(type, name));
	}

	private static SerfEvent change(MemberChange type, String name) {
		return new SerfEvent.MembersChanged(type, List.of(member(name, "")));
	}

	private static ClusterMember member(String name, String tag) {
		return new MemberDetails(name, ADDRESS, Map.of("tag", tag), MemberStatus.ALIVE, false, Instant.EPOCH, 1,
				new ProtocolVersions(1, 5, 2, 2, 5, 5), null, false, 0, false);
	}

	private void catchUp() {
		while (!this.work.isEmpty()) {
			this.work.remove().run();
		}
	}

}
