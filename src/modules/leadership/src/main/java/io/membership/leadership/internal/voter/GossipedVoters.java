package io.membership.leadership.internal.voter;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.internal.SafeText;
import io.membership.leadership.internal.consensus.AddressBook;
import io.membership.leadership.internal.consensus.VoterGroup;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Discovers the voters from the tags of gossip members. Thread-safe. */
public final class GossipedVoters implements AddressBook {

	private static final Logger logger = LoggerFactory.getLogger(GossipedVoters.class);

	private final Supplier<List<ClusterMember>> members;

	private final boolean tls;

	/** The group that this member uses; {@code null} until it has seen one. */
	private @Nullable UUID followed;

	/** The groups that were visible at the last check. */
	private Set<UUID> visible = Set.of();

	/**
	 * Creates the view.
	 * @param members returns all known members, also failed ones
	 * @param tls whether voters are authenticated by their certificates
	 */
	public GossipedVoters(Supplier<List<ClusterMember>> members, boolean tls) {
		this.tls = tls;
		this.members = members;
	}

	/**
	 * Returns the voters.
	 * @return all known voters, also failed ones, sorted by member
	 */
	List<Seen> all() {
		return this.members.get()
			.stream()
			.flatMap((member) -> VoterTag.of(member).map((tag) -> new Seen(member, tag)).stream())
			.sorted(Comparator.comparing(Seen::id))
			.toList();
	}

	boolean isPresent(String voter) {
		return all().stream().anyMatch((seen) -> seen.id().equals(voter) && seen.member().isPresent());
	}

	/**
	 * Returns the members that gossip knows.
	 * @return all known members, also failed ones
	 */
	List<ClusterMember> members() {
		return this.members.get();
	}

	/**
	 * Returns the group that this member uses. There is only one, unless voters have
	 * founded groups in networks that could not reach each other. A member stays with its
	 * group as long as any voter of it remains, because the other one does not know its
	 * locks. Failed voters count as well: the failure may be one between this member and
	 * the others.
	 * @return the group with the voters that have not left; empty if no group has begun
	 */
	public synchronized Optional<VoterGroup> group() {
		Map<UUID, List<String>> groups = all().stream()
			.filter((voter) -> voter.tag().begun() && !voter.member().hasLeft())
			.collect(Collectors.groupingBy((voter) -> voter.tag().group(), TreeMap::new,
					Collectors.mapping(Seen::id, Collectors.toList())));
		report(groups);
		if (this.followed == null || !groups.containsKey(this.followed)) {
			this.followed = groups.entrySet()
				.stream()
				.max(Comparator.comparingInt((group) -> group.getValue().size()))
				.map(Map.Entry::getKey)
				.orElse(this.followed);
		}
		UUID id = this.followed;
		List<String> voters = (id != null) ? groups.get(id) : null;
		return (id != null && voters != null) ? Optional.of(new VoterGroup(id, voters)) : Optional.empty();
	}

	/**
	 * Finds a reason in the gossiped state why no leader can be reached.
	 * @param self name of this member
	 * @return the reason; empty if there is none
	 */
	Optional<String> obstacle(String self) {
		List<Seen> present = all().stream().filter((voter) -> voter.member().isPresent()).toList();
		if (present.isEmpty()) {
			return Optional.of("no voter is present; set membership.leadership.voter=true on three members");
		}
		if (!present.stream().allMatch((voter) -> mayCall(voter.tag().address(voter.member())))) {
			return Optional.of("voters beyond the loopback interface are not called without TLS; "
					+ "set membership.leadership.ssl.bundle on all members");
		}
		Set<InetAddress> local = members().stream()
			.filter((member) -> member.name().equals(self))
			.map((member) -> member.address().getAddress())
			.collect(Collectors.toSet());
		return present.stream()
			.filter((voter) -> voter.tag().address(voter.member()).getAddress().isLoopbackAddress())
			.map((voter) -> voter.member().address().getAddress())
			.filter((host) -> !host.isLoopbackAddress() && !local.contains(host))
			.findFirst()
			.map((host) -> "the voter on " + host.getHostAddress()
					+ " listens on loopback only; set membership.leadership.ssl.bundle on all members");
	}

	private void report(Map<UUID, List<String>> groups) {
		if (groups.size() > 1 && !groups.keySet().equals(this.visible)) {
			logger.error(
					"There are several groups of voters, so several members can lead at the same time: {}. "
							+ "Stop the voters of all groups but one, empty their directories, and start them again",
					SafeText.of(groups.toString()));
		}
		this.visible = Set.copyOf(groups.keySet());
	}

	@Override
	public @Nullable InetSocketAddress find(String voter) {
		return all().stream()
			.filter((seen) -> seen.id().equals(voter))
			.findFirst()
			.map((seen) -> seen.tag().address(seen.member()))
			.filter(this::mayCall)
			.orElse(null);
	}

	/**
	 * Any member can announce a voter, and Ratis deserializes the errors that it returns.
	 */
	private boolean mayCall(InetSocketAddress address) {
		return this.tls || address.getAddress().isLoopbackAddress();
	}

	/**
	 * A voter.
	 *
	 * @param member the member
	 * @param tag its tag
	 */
	record Seen(ClusterMember member, VoterTag tag) {

		String id() {
			return VoterFile.id(this.member.name(), this.tag.storage());
		}

		/** Whether the member is present and not leaving. */
		boolean isStaying() {
			return this.member.status().isEligibleForWork();
		}

		/** Whether the member is shutting down or has left. */
		boolean isDeparting() {
			return !isStaying() && !this.member.hasFailed();
		}

	}

}
