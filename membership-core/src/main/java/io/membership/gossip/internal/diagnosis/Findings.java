package io.membership.gossip.internal.diagnosis;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.PacketProtocol;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.advice.CertificateAdvice;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.context.PauseDetector;
import io.membership.gossip.internal.context.Refusals;
import io.membership.gossip.internal.sync.Joiner;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NameDispute;
import io.membership.gossip.internal.table.NodeRecord;

/**
 * Derives problems and recommended actions from a check of the seeds and from recent
 * observations. Names a cause only if the evidence identifies it, and otherwise reports
 * the symptom.
 */
public final class Findings {

	/** Expected for the first member of a cluster. */
	public static final Advice ALL_SEEDS_ARE_SELF = new Advice("All seeds lead to this member itself.",
			"Add the address of another member to membership.join.");

	/**
	 * How long an observation is reported. It exceeds the default delay between two join
	 * attempts, so that a persistent problem stays visible between them.
	 */
	public static final Duration MAX_OBSERVATION_AGE = Duration.ofSeconds(90);

	private static final String ALLOW_UDP_ACTION = "Allow UDP to membership.bind-port in both directions, "
			+ "or set membership.transport.packets=tcp on all members.";

	private static final String ALLOW_TCP_ACTION = "Allow TCP to membership.bind-port in both directions.";

	private static final String UNIQUE_NAME_ACTION = "Give each member a unique membership.node-name.";

	private static final int MAX_MEMBER_FINDINGS = 5;

	private static final Pattern PORT = Pattern.compile(":\\d+ ");

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final MemberTable table;

	private final Joiner joiner;

	private final boolean alone;

	private final Instant now;

	private final Map<Rank, Map<Advice, Instant>> findingsByRank = new EnumMap<>(Rank.class);

	Findings(NodeContext context, LocalAddress localAddress, MemberTable table, Joiner joiner, boolean alone) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.joiner = joiner;
		this.alone = alone;
		this.now = context.runtime().wallClock();
	}

	/** Returns the distinct problems, causes before symptoms. */
	List<Diagnosis.Finding> toRankedList() {
		Map<String, Diagnosis.Finding> distinct = new LinkedHashMap<>();
		for (Map<Advice, Instant> rank : this.findingsByRank.values()) {
			rank.forEach((advice, at) -> distinct.putIfAbsent(advice.problem(), advice.toFinding(at)));
		}
		// A connection does not show its sender's port, so a peer can be listed twice.
		List<String> withPort = distinct.keySet().stream().filter(PORT.asPredicate()).toList();
		withPort.forEach((problem) -> distinct.remove(PORT.matcher(problem).replaceFirst(" ")));
		return List.copyOf(distinct.values());
	}

	void checkCertificate() {
		Advice advice = CertificateAdvice.checkLocalCertificate(this.context.config().transport().tls(), this.now);
		if (advice != null) {
			add(Rank.CAUSE, advice, this.now);
		}
	}

	void addWithdrawalCause() {
		if (this.context.addressStatus().isLost()) {
			add(Rank.CAUSE,
					"This member has withdrawn from the cluster, because this machine no longer has the address "
							+ this.localAddress.advertised().getAddress().getHostAddress() + ".",
					"Restart the application to use the new address.");
			return;
		}
		add(Rank.CAUSE, "This member has withdrawn from the cluster, because its name is already in use.",
				UNIQUE_NAME_ACTION);
	}

	void checkSeedProviders(List<Diagnosis.Provider> providers) {
		for (Diagnosis.Provider provider : providers) {
			if (provider.last().error() != null) {
				add(Rank.SYMPTOM, Advice.ofFailedProvider(provider.name(), provider.last().error()),
						provider.last().at());
			}
			else if (provider.seeds() == 0 && this.alone) {
				add(Rank.SYMPTOM, new Advice("The seed provider '" + provider.name() + "' returned no addresses.",
						"Check that other members are registered there."), provider.last().at());
			}
		}
	}

	void checkSeeds(List<SeedCheck.Seed> seeds) {
		if (this.context.addressStatus().isUnreachable()) {
			addSelfUnreachable();
		}
		if (this.alone && Exposure.isConfined(this.context.config())) {
			add(Rank.RESTRICTION,
					"Members on other hosts cannot join this one: it has no encryption key or TLS, so it listens only on "
							+ Addresses.format(this.localAddress.bound()) + ".",
					Exposure.ADVICE);
		}
		if (seeds.isEmpty() && this.context.config().seeds().isEmpty() && this.alone) {
			add(Rank.SYMPTOM, "No member to join is configured.",
					"Set membership.join to the address of another member.");
		}
		if (this.alone && !seeds.isEmpty() && seeds.stream().allMatch(Findings::resolvesOnlyToSelf)) {
			add(Rank.SYMPTOM, ALL_SEEDS_ARE_SELF, this.now);
		}
		for (SeedCheck.Seed seed : seeds) {
			String brackets = JoinAddress.bracketAdvice(seed.configuredAddress);
			if (brackets != null
					&& seed.targets.stream().noneMatch((target) -> target.isSelf || target.tcpRoundTrip != null)) {
				add(Rank.SYMPTOM, "The seed " + JoinAddress.describe(seed.configuredAddress)
						+ " is read as an IPv6 address without a port.", brackets + ".");
			}
			if (seed.lookupError != null) {
				add(Rank.SYMPTOM, "The seed " + JoinAddress.describe(seed.configuredAddress) + " leads to no address: "
						+ seed.lookupError + ".", "Correct membership.join, or check the name server.");
			}
			seed.targets.stream().filter((target) -> !target.isSelf).forEach(this::checkSeedAddress);
		}
	}

	private static boolean resolvesOnlyToSelf(SeedCheck.Seed seed) {
		return seed.lookupError == null && seed.targets.stream().allMatch((target) -> target.isSelf);
	}

	private void checkSeedAddress(SeedCheck.Target target) {
		String address = Addresses.format(target.address);
		if (!this.localAddress.canSendTo(target.address)) {
			add(Rank.CAUSE, address + " is an IPv6 address, but this member is bound to IPv4.",
					Exposure.isConfined(this.context.config()) ? "Join by IPv4 addresses, or only by IPv6 addresses."
							: "Remove membership.bind-address, or join by IPv4 addresses.");
		}
		if (this.localAddress.advertised().getAddress().isLoopbackAddress()
				&& !target.address.getAddress().isLoopbackAddress()) {
			add(Rank.CAUSE,
					"This member advertises " + Addresses.format(this.localAddress.advertised())
							+ ", which leads other members to their own machine.",
					"Set membership.advertise-address, or remove membership.bind-address.");
		}
		if (target.tcpRoundTrip != null) {
			checkRespondingSeed(target, address);
		}
		else if (this.localAddress.canSendTo(target.address)) {
			explainTcpPingFailure(target, address);
		}
	}

	private void explainTcpPingFailure(SeedCheck.Target target, String address) {
		IOException failure = target.tcpFailure;
		Advice refusal = (failure != null) ? RefusalAdvice.of(failure, address, this.context.config()) : null;
		if (refusal != null) {
			add((failure instanceof EOFException) ? Rank.SYMPTOM : Rank.CAUSE, refusal, this.now);
		}
		else if (failure instanceof ConnectException && target.udpRoundTrip == null) {
			add(Rank.SYMPTOM, "There is no member at " + address + ": the connection is refused.",
					"Start it, or correct its address in membership.join.");
		}
		else if (failure != null && !(failure instanceof SocketTimeoutException) && target.udpRoundTrip == null) {
			add(Rank.SYMPTOM, "A ping to " + address + " has failed: " + failure.getMessage() + ".",
					"Check that address in membership.join, and the log of that member.");
		}
		else if (target.udpRoundTrip != null) {
			add(Rank.SYMPTOM, address + " answers by UDP, but not by TCP.", ALLOW_TCP_ACTION);
		}
		else if (target.tcpConnected) {
			add(Rank.SYMPTOM, address + " accepts the connection, but does not respond.",
					"Check that the port in membership.join is a gossip port, and that the member is not paused.");
		}
		else {
			add(Rank.SYMPTOM, address + " does not answer, neither by TCP nor by UDP.",
					"Check that address in membership.join, that the member is running, and that firewalls allow TCP and UDP to its port.");
		}
	}

	/** Checks a seed that answers by TCP. */
	private void checkRespondingSeed(SeedCheck.Target target, String address) {
		SeedView view = this.table.isSelfPresent() ? target.seedView : null;
		InetSocketAddress advertised = this.localAddress.advertised();
		InetSocketAddress listedAt = (view != null) ? view.listedAddressOfLocalMember() : null;
		boolean unlisted = view != null && listedAt == null;
		Diagnosis.Attempt join = this.joiner.lastAttempt(target.address);
		boolean joined = (join != null) ? join.error() == null : this.table.containsAnyAddress(List.of(target.address));
		if (view != null && view.versionIncompatibility() != null) {
			add(Rank.CAUSE, address + " speaks another version of the protocol: " + view.versionIncompatibility() + ".",
					"Compare membership.protocol and membership.versions of both members.");
		}
		else if (listedAt != null && !listedAt.equals(advertised)) {
			add(Rank.CAUSE, "The name of this member is already in use at " + Addresses.format(listedAt) + ".",
					UNIQUE_NAME_ACTION);
		}
		else if (this.context.addressStatus().isUnreachable()
				|| (target.udpRoundTrip == null && target.ackReceivedAtSourceAddress)
				|| (target.selfUnreachable && view != null && joined && !view.listsLocalMemberAliveAt(advertised))
				|| (target.selfUnreachable && target.udpRoundTrip == null && sendsPacketsOverTcp())) {
			addSelfUnreachable();
		}
		else if (target.udpRoundTrip == null && sendsPacketsOverTcp()) {
			// Over TCP, the first ping and its ack each wait for a new connection, so the
			// ack may only be late.
			add(Rank.SYMPTOM, address + " responds over TCP, but did not connect back to this member in time.",
					ALLOW_TCP_ACTION);
		}
		else if (target.udpRoundTrip == null) {
			add(Rank.SYMPTOM, address + " answers by TCP, but not by UDP.", ALLOW_UDP_ACTION);
		}
		else if (unlisted && joined && view != null && view.foreignAgentDescription() != null) {
			add(Rank.CAUSE, address + " is " + view.foreignAgentDescription() + " and has not accepted this member.",
					"Remove it from membership.join, or correct membership.tags; its log has the reason.");
		}
		else if (unlisted && joined) {
			add(Rank.SYMPTOM, address + " responds, but does not list this member as alive.",
					"Its log may have the reason. Check that it can reach " + Addresses.format(advertised)
							+ " (membership.advertise-address), and that its membership.transport.cidrs-allowed includes that address.");
		}
		else if (unlisted && this.alone) {
			add(Rank.SYMPTOM, address + " responds, but this member has not joined it yet.",
					"If this persists, see the error of the last join in the seeds of this diagnosis.");
		}
	}

	private void addSelfUnreachable() {
		add(Rank.CAUSE,
				"This member cannot be reached at the address that it advertises, "
						+ Addresses.format(this.localAddress.advertised()) + ".",
				"Set membership.advertise-address and membership.advertise-port to an address that other members can reach by TCP and UDP.");
	}

	/** Reports dropped traffic, unless its sender has since joined or answered. */
	void checkDroppedTraffic(List<SeedCheck.Seed> seeds) {
		for (Refusals.Drop drop : this.context.refusals().recentDrops()) {
			Advice advice = RefusalAdvice.of(drop.reason(), drop.peer(), this.context.config());
			if (advice != null && !hasJoinedSince(drop) && !isFromRespondingSeed(drop, seeds)
					&& addIfRecent(Rank.REFUSAL, advice, drop.droppedAtNanos()) > 0) {
				// That is also why this peer closes connections without an answer.
				Advice symptom = RefusalAdvice.of(new EOFException(), drop.peer(), this.context.config());
				this.findingsByRank.values().forEach((rank) -> rank.remove(symptom));
			}
		}
	}

	private boolean hasJoinedSince(Refusals.Drop drop) {
		return this.table.all()
			.stream()
			.anyMatch((node) -> node.status() == MemberStatus.ALIVE
					&& node.statusChangedNanos() - drop.droppedAtNanos() > 0 && drop.isFrom(node.address()));
	}

	/**
	 * Returns whether the dropped traffic came from a seed that now answers both pings.
	 * The port must match too, because a sender that is known only by its host may be
	 * another process there.
	 */
	private static boolean isFromRespondingSeed(Refusals.Drop drop, List<SeedCheck.Seed> seeds) {
		return seeds.stream()
			.flatMap((seed) -> seed.targets.stream())
			.anyMatch((target) -> target.udpRoundTrip != null && target.tcpRoundTrip != null
					&& drop.peer().equals(Addresses.format(target.address)));
	}

	void checkMembers() {
		int reported = 0;
		for (NodeRecord node : this.table.all()) {
			if (reported >= MAX_MEMBER_FINDINGS || !node.status().isPresent()) {
				continue;
			}
			NameDispute.Conflict conflict = node.latestConflict();
			if (conflict != null && !node.isAt(conflict.claimant()) && !isAddressOfPresentMember(conflict.claimant())) {
				reported += addIfRecent(Rank.REFUSAL,
						new Advice("Another node at " + Addresses.format(conflict.claimant())
								+ " claims the name of member " + node.describe() + ".", UNIQUE_NAME_ACTION),
						conflict.atNanos());
			}
			if (node.udpBlockedAtNanos() != 0 && !sendsPacketsOverTcp()) {
				reported += addIfRecent(Rank.SYMPTOM,
						new Advice(Addresses.format(node.address()) + " answers by TCP, but not by UDP.",
								ALLOW_UDP_ACTION),
						node.udpBlockedAtNanos());
			}
		}
	}

	private boolean isAddressOfPresentMember(InetSocketAddress rival) {
		return this.table.presentAddresses().contains(rival);
	}

	/** Reports a pause that was long enough for peers to declare this member failed. */
	void checkPauses() {
		MemberlistConfig config = this.context.config();
		long tolerated = config.probe().interval().toNanos() * config.suspicion().multiplier();
		PauseDetector.Pause pause = this.context.pauseDetector().lastLongPause();
		if (pause != null && pause.durationNanos() >= tolerated) {
			addIfRecent(Rank.LOCAL_HEALTH,
					new Advice("This member was stalled for " + Duration.ofNanos(pause.durationNanos()).toMillis()
							+ " ms.", "Look for long garbage collections, CPU limits, and suspended machines."),
					pause.endNanos());
		}
	}

	private boolean sendsPacketsOverTcp() {
		return this.context.config().transport().packetProtocol() == PacketProtocol.TCP;
	}

	/** Adds an observation unless it is outdated, and returns the number added. */
	private int addIfRecent(Rank rank, Advice advice, long nanos) {
		long age = this.context.now() - nanos;
		if (age > MAX_OBSERVATION_AGE.toNanos()) {
			return 0;
		}
		add(rank, advice, this.now.minusNanos(age));
		return 1;
	}

	private void add(Rank rank, String problem, String action) {
		add(rank, new Advice(problem, action), this.now);
	}

	private void add(Rank rank, Advice advice, Instant at) {
		this.findingsByRank.computeIfAbsent(rank, (key) -> new LinkedHashMap<>()).putIfAbsent(advice, at);
	}

	/** The order of findings. */
	private enum Rank {

		/** A mistake that this check has identified. */
		CAUSE,

		/** A peer that this member has recently refused. */
		REFUSAL,

		/** An observation that can have several causes. */
		SYMPTOM,

		/** The health of this process. */
		LOCAL_HEALTH,

		/** A restriction that is often intended. */
		RESTRICTION

	}

}
