package io.membership.leadership.internal.voter;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Members, delayed requests, and voters that apply the log late, lead in turn and lose
 * their storage, with clocks that differ, in simulated time: whatever happens, the times
 * of two holders never overlap.
 */
class OverlapTests {

	private static final int MEMBERS = 3;

	private static final long LEASE = 100;

	private long now;

	private final List<Entry> log = new ArrayList<>();

	private long term;

	private record Entry(long term, byte[] bytes) {
	}

	/** A voter with its copy of the table. */
	private final class Replica {

		private final ReplicatedTable table;

		private int applied;

		private Replica(long offset) {
			this.table = new ReplicatedTable(() -> OverlapTests.this.now * 1_000_000L + offset,
					() -> OverlapTests.this.now);
		}

		private byte[] apply(int until) {
			byte[] answer = {};
			while (this.applied < until) {
				Entry next = OverlapTests.this.log.get(this.applied++);
				answer = this.table.apply(next.term(), next.bytes());
			}
			return answer;
		}

		private Answer submit(Command command) throws IOException {
			OverlapTests.this.log
				.add(new Entry(OverlapTests.this.term, this.table.toLogEntry(CommandCodec.encode(command))));
			return CommandCodec.decodeAnswer(apply(OverlapTests.this.log.size()));
		}

		private void lead(Replica before) {
			before.table.onSteppedDown();
			apply(OverlapTests.this.log.size());
			OverlapTests.this.term++;
			this.table.onBecameLeader();
		}

		private void restore() throws IOException {
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			this.table.save(new DataOutputStream(bytes));
			this.table.load(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
		}

	}

	/** A member and what it believes. */
	private static final class Member {

		private long session;

		private long token;

		/** Until when it uses its locks, by the real time. */
		private long until;

		private boolean holds(long time) {
			return this.token != 0 && time < this.until;
		}

	}

	/** A request on its way to the leader. */
	private record Request(Member from, long sent, Command command) {
	}

	@Test
	void twoMembersNeverHoldOneLock() throws IOException {
		assertNoOverlap(500);
	}

	@Test
	@Tag("ci")
	void twoMembersNeverHoldOneLockInManyMoreHistories() throws IOException {
		assertNoOverlap(5000);
	}

	private void assertNoOverlap(int seeds) throws IOException {
		int tenures = 0;
		for (int seed = 0; seed < seeds; seed++) {
			tenures += run(new Random(seed), seed);
		}
		assertThat(tenures).isGreaterThan(seeds);
	}

	/** Returns how often the lock was granted. */
	private int run(Random random, int seed) throws IOException {
		int grants = 0;
		int pace = random.nextInt(3, 30);
		this.now = 1_000;
		this.log.clear();
		List<Replica> replicas = found(random);
		Replica leader = replicas.get(0);
		this.now += LEASE;
		List<Member> members = List.of(new Member(), new Member(), new Member());
		List<Request> under = new ArrayList<>();
		for (int step = 0; step < 150; step++) {
			this.now += random.nextInt(pace);
			if (random.nextInt(60) == 0) {
				replicas = found(random);
				leader = replicas.get(0);
			}
			Replica replica = replicas.get(random.nextInt(3));
			switch (random.nextInt(20)) {
				case 0 -> {
					replica.lead(leader);
					leader = replica;
				}
				case 1 -> replica.apply(random.nextInt(replica.applied, this.log.size() + 1));
				case 2 -> replica.restore();
				case 3 -> leader.submit(new Command.Tick());
				case 4, 5, 6, 7, 8, 9, 10, 11 -> {
					Member member = members.get(random.nextInt(MEMBERS));
					if (!member.holds(this.now)) {
						member.token = 0;
					}
					under.add(new Request(member, this.now, next(member, random.nextInt(10) == 0)));
				}
				default -> {
					if (!under.isEmpty()) {
						grants += deliver(under.remove(random.nextInt(under.size())), leader);
					}
				}
			}
			assertThat(members.stream().filter((member) -> member.holds(this.now)).count()).as("seed %d", seed)
				.isLessThan(2);
		}
		return grants;
	}

	/** The voters begin, or begin again after all have lost their storage. */
	private List<Replica> found(Random random) throws IOException {
		this.log.clear();
		List<Replica> replicas = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			replicas.add(new Replica(random.nextLong(-1_000_000_000L, 1_000_000_000L)));
		}
		Replica leader = replicas.get(0);
		leader.lead(leader);
		leader.submit(new Command.Tick());
		return replicas;
	}

	private static Command next(Member member, boolean release) {
		if (member.session == 0) {
			return new Command.Open("any", LEASE, 0);
		}
		if (member.token == 0) {
			return new Command.Acquire(member.session, "lock");
		}
		if (release) {
			// it stops to use the lock before it gives it back
			long token = member.token;
			member.token = 0;
			return new Command.Release(member.session, "lock", token);
		}
		return new Command.Renew(member.session);
	}

	private static int deliver(Request request, Replica leader) throws IOException {
		Member member = request.from();
		Answer answer = leader.submit(request.command());
		if (answer.status() == Answer.Status.NO_SESSION && !(request.command() instanceof Command.Release)) {
			member.session = 0;
			member.token = 0;
		}
		if (!answer.isSuccess()) {
			return 0;
		}
		if (request.command() instanceof Command.Open) {
			member.session = answer.value();
			member.token = 0;
			member.until = request.sent() + LEASE;
		}
		else if (request.command() instanceof Command.Renew renew && renew.session() == member.session) {
			member.until = Math.max(member.until, request.sent() + LEASE);
		}
		else if (request.command() instanceof Command.Acquire acquire && acquire.session() == member.session) {
			member.token = answer.value();
			return 1;
		}
		return 0;
	}

}
