package io.membership.simulation.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.membership.MemberStatus;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.internal.spi.InternalMemberlist;

/**
 * A process that uses the plain memberlist protocol.
 *
 * @param memberlist the member
 */
record MemberlistProcess(InternalMemberlist memberlist) implements MemberProcess {

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

	@Override
	public void start() throws IOException {
		this.memberlist.start();
	}

	@Override
	public CompletableFuture<JoinResult> join(List<String> addresses) {
		return this.memberlist.join(addresses);
	}

	@Override
	public CompletableFuture<?> leave() {
		return this.memberlist.leave(LEAVE_TIMEOUT);
	}

	@Override
	public CompletableFuture<?> shutdown() {
		return this.memberlist.shutdown();
	}

	@Override
	public Set<String> aliveMemberNames() {
		return this.memberlist.gossipMembers()
			.stream()
			.map(Member::name)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@Override
	public int aliveCount() {
		return this.memberlist.count(MemberStatus.ALIVE);
	}

	@Override
	public boolean seesNoSuspectOrLeavingMember() {
		return this.memberlist.count(MemberStatus.SUSPECT) == 0;
	}

	@Override
	public boolean listenersHaveCaughtUp() {
		return this.memberlist.metrics().listenerMetrics().depth() == 0;
	}

	@Override
	public List<?> knownMembers() {
		return this.memberlist.allMembers()
			.stream()
			.flatMap((member) -> this.memberlist.gossipMember(member.name()).stream())
			.toList();
	}

}
