package io.membership.simulation.cluster;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.JoinResult;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemberDetails;

/** A process that uses the Serf protocol. */
final class SerfProcess implements MemberProcess {

	private final InternalCluster cluster;

	/** The members that are alive according to the delivered events. */
	private final Set<String> aliveNamesFromEvents = new HashSet<>();

	SerfProcess(InternalCluster cluster, Consumer<SerfEvent> listener) {
		this.cluster = cluster;
		cluster.subscribe((event) -> {
			updateAliveNamesFromEvent(event);
			listener.accept(event);
		});
	}

	private void updateAliveNamesFromEvent(SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			for (ClusterMember member : change.members()) {
				if (member.status().isEligibleForWork()) {
					this.aliveNamesFromEvents.add(member.name());
				}
				else {
					this.aliveNamesFromEvents.remove(member.name());
				}
			}
		}
	}

	InternalCluster cluster() {
		return this.cluster;
	}

	@Override
	public InternalMemberlist memberlist() {
		return this.cluster.memberlist();
	}

	@Override
	public void start() throws IOException {
		this.cluster.start();
	}

	@Override
	public CompletableFuture<JoinResult> join(List<String> addresses) {
		return this.cluster.join(addresses, false);
	}

	@Override
	public CompletableFuture<?> leave() {
		return this.cluster.leave();
	}

	@Override
	public CompletableFuture<?> shutdown() {
		return this.cluster.shutdown();
	}

	@Override
	public Set<String> aliveMemberNames() {
		return this.cluster.allMembers()
			.stream()
			.filter((member) -> member.status().isEligibleForWork())
			.map(ClusterMember::name)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@Override
	public int aliveCount() {
		return this.cluster.metrics().members(MemberStatus.ALIVE);
	}

	@Override
	public boolean seesNoSuspectOrLeavingMember() {
		return this.cluster.allMembers()
			.stream()
			.noneMatch((member) -> MemberDetails.of(member).suspect() || member.status() == MemberStatus.LEAVING);
	}

	@Override
	public boolean listenersHaveCaughtUp() {
		// Events that coalescing holds back are in no mailbox yet.
		return this.cluster.metrics().listeners().depth() == 0 && this.aliveNamesFromEvents.equals(aliveMemberNames());
	}

	@Override
	public List<?> knownMembers() {
		return this.cluster.allMembers();
	}

}
