package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.sync.Verdict.Fact;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import org.jspecify.annotations.Nullable;

/**
 * Chooses whom a member that is not established asks next. The answers go to the
 * {@link JoinEvidence}. Confined to the event loop.
 */
public final class ClusterSearch {

	/** How long a round waits for its exchanges, once it knows their addresses. */
	private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(1);

	/** Limits the search in a large cluster whose state may just be empty. */
	private static final int PEERS_ASKED_FOR_STATE = 16;

	private final NodeContext context;

	private final MemberTable table;

	private final Reconnector reconnector;

	private final Joiner joiner;

	private final JoinEvidence evidence;

	public ClusterSearch(NodeContext context, MemberTable table, Reconnector reconnector, Joiner joiner,
			JoinEvidence evidence) {
		this.context = context;
		this.table = table;
		this.reconnector = reconnector;
		this.joiner = joiner;
		this.evidence = evidence;
	}

	/** Makes the first attempt, and completes when the delegates are done with it. */
	CompletableFuture<?> start() {
		return this.reconnector.start();
	}

	/** Leaves the seeds to the {@link Reconnector}. */
	void end() {
		this.reconnector.startSeedRounds();
	}

	/**
	 * Tries the seeds again without waiting for earlier attempts, because TCP repeats a
	 * lost connection request too rarely, and pings the addresses whose answer is
	 * missing. Of the other members that are already present, only one is asked, or a
	 * cluster that starts together would overload itself.
	 * @param fresh whether to bypass the JVM's cache of host names
	 * @return completes when the sources have answered or failed, and the exchanges have
	 * ended or had their time
	 */
	CompletableFuture<?> runRound(boolean fresh) {
		Set<Fact> facts = this.evidence.facts();
		if (facts.contains(Fact.MERGING)) {
			return CompletableFuture.completedFuture(null);
		}
		Set<InetSocketAddress> present = this.table.presentAddresses();
		Map<InetSocketAddress, String> awaited = this.evidence.awaitedAddresses();
		awaited.keySet().forEach(this.joiner::ping);
		// A source may stop listing a member because it is paused.
		Map<InetSocketAddress, String> members = new LinkedHashMap<>(awaited);
		members.keySet()
			.removeIf((address) -> this.evidence.isSeed(address) || this.joiner.isBusyWith(address)
					|| !(present.contains(address) || this.evidence.showsLife(address)));
		if (!facts.contains(Fact.STATE_MERGED)) {
			pickPeerToAsk().ifPresent((peer) -> members.putIfAbsent(peer.address(), peer.name));
		}
		JoinRun seeds = this.reconnector.trySeeds((address) -> !members.containsKey(address)
				&& !this.joiner.isBusyWith(address) && (!present.contains(address) || awaited.containsKey(address)),
				fresh);
		JoinRun others = this.reconnector.tryMembers(members);
		CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
		seeds.whenTargetsKnown().thenRun(() -> {
			CompletableFuture.allOf(seeds.whenReported(), others.whenReported()).thenRun(() -> ended.complete(null));
			this.context.pauseDetector().schedule(ROUND_TIMEOUT.toNanos(), () -> ended.complete(null));
		});
		return ended;
	}

	/**
	 * Asks another peer if those that have admitted this member run another application:
	 * for a state, or for an instance of its own application that outweighs a refusal or
	 * a silent seed.
	 */
	void askNextPeer() {
		Set<Fact> facts = this.evidence.facts();
		boolean lacksOwnApplication = (facts.contains(Fact.OWN_APPLICATION_REFUSES) || facts.contains(Fact.SILENT_SEED))
				&& !facts.contains(Fact.ADMITTED_BY_OWN_APPLICATION);
		boolean lacksState = facts.contains(Fact.MERGES_STATE) && !facts.contains(Fact.STATE_MERGED);
		if (facts.contains(Fact.ADMITTED) && !facts.contains(Fact.MERGING) && (lacksOwnApplication || lacksState)) {
			oldestUntriedPeer(lacksOwnApplication ? JoinEvidence.MAX_ADDRESSES / 2 : PEERS_ASKED_FOR_STATE)
				.ifPresent((peer) -> this.reconnector.tryMembers(Map.of(peer.address(), peer.name)));
		}
	}

	/** Prefers old members, because they are the most likely to be established. */
	private Optional<NodeRecord> pickPeerToAsk() {
		return oldestUntriedPeer(Integer.MAX_VALUE).or(
				() -> this.table
					.pickRandom(1,
							(node) -> node.status().isPresent() && !this.context.isSelf(node.name)
									&& !this.joiner.isBusyWith(node.address()))
					.stream()
					.findFirst());
	}

	private Optional<NodeRecord> oldestUntriedPeer(int among) {
		return this.evidence.peersByAge()
			.limit(among)
			.filter((peer) -> !this.evidence.wasTried(peer.address()))
			.findFirst();
	}

}
