package io.membership.gossip.internal.diagnosis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.state.Reachability;
import io.membership.gossip.internal.sync.Arrival;
import io.membership.gossip.internal.sync.Joiner;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.gossip.internal.table.MemberTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Diagnoses why this member does not see its peers, by contacting all seeds and adding
 * recent observations. Logs the findings if no seed is reached soon after startup, or if
 * no peer probes this member after it has joined. Confined to the event loop.
 */
public final class Diagnoser {

	/** Time after the start in which a seed should have been reached. */
	static final Duration JOIN_WARNING_DELAY = Duration.ofSeconds(30);

	/** Probe intervals after a join in which a peer should have probed this member. */
	private static final int INTERVALS_TO_AWAIT_FIRST_PROBE = 5;

	private static final Logger logger = LoggerFactory.getLogger(Diagnoser.class);

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final MemberTable table;

	private final LocalMember self;

	private final Reachability reachability;

	private final SeedSource seeds;

	private final Joiner joiner;

	private final Arrival arrival;

	private final SeedCheck.Dependencies seedCheckDependencies;

	/**
	 * Whether this member has stopped all traffic after losing its name or its address.
	 */
	private final BooleanSupplier withdrawn;

	/** Callers waiting for the running check. */
	private final List<Consumer<Diagnosis>> pendingCallbacks = new ArrayList<>();

	public Diagnoser(NodeContext context, LocalAddress localAddress, MemberTable table, LocalMember self,
			Reachability reachability, SeedSource seeds, Joiner joiner, Arrival arrival,
			SeedCheck.Dependencies seedCheckDependencies, BooleanSupplier withdrawn) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.self = self;
		this.reachability = reachability;
		this.seeds = seeds;
		this.joiner = joiner;
		this.arrival = arrival;
		this.seedCheckDependencies = seedCheckDependencies;
		this.withdrawn = withdrawn;
	}

	/**
	 * Schedules the warnings about an unsuccessful first join. A member that is alone
	 * only because its peers have since left or failed gets no warning.
	 */
	public void start() {
		if (!this.seeds.isEmpty()) {
			this.context.pauseDetector().schedule(JOIN_WARNING_DELAY.toNanos(), () -> {
				if (hasStartedAlone()) {
					diagnose(this::warnIfStillAlone);
				}
			});
			scheduleInboundProbeCheck(false);
		}
	}

	/**
	 * Warns if this member has joined, but no peer pings it. A seed answers a join before
	 * it decides whether to accept the member, so only a peer's ping proves that it was
	 * accepted.
	 */
	private void scheduleInboundProbeCheck(boolean joined) {
		long interval = Math.max(Duration.ofSeconds(1).toNanos(), this.context.config().probe().interval().toNanos());
		this.context.pauseDetector().schedule(interval * INTERVALS_TO_AWAIT_FIRST_PROBE, () -> {
			if (this.reachability.wasPingedByPeer() || this.self.isLeaving() || this.withdrawn.getAsBoolean()) {
				return;
			}
			if (joined && !isAlone()) {
				diagnose(this::warnIfNeverProbed);
			}
			else {
				scheduleInboundProbeCheck(!isAlone());
			}
		});
	}

	private void warnIfNeverProbed(Diagnosis diagnosis) {
		if (!diagnosis.findings().isEmpty() && !this.reachability.wasPingedByPeer()) {
			logger.warn("Member {} has reached a cluster, but no other member has contacted it since.{}",
					diagnosis.self().name(), formatFindings(diagnosis));
		}
	}

	private static String formatFindings(Diagnosis diagnosis) {
		return diagnosis.findings()
			.stream()
			.map((finding) -> System.lineSeparator() + "  - " + finding)
			.collect(Collectors.joining());
	}

	/**
	 * Contacts the seeds; takes up to {@link SeedCheck#MAX_DURATION}.
	 * @param done receives the result; concurrent calls share one check
	 */
	public void diagnose(Consumer<Diagnosis> done) {
		this.pendingCallbacks.add(done);
		if (this.pendingCallbacks.size() == 1) {
			new SeedCheck(this.context, this.localAddress, this.seedCheckDependencies, this.seeds.knownSeeds(),
					this::onSeedsChecked)
				.start();
		}
	}

	private void onSeedsChecked(List<SeedCheck.Seed> checked) {
		Diagnosis diagnosis = buildDiagnosis(checked);
		List<Consumer<Diagnosis>> all = List.copyOf(this.pendingCallbacks);
		this.pendingCallbacks.clear();
		all.forEach((done) -> done.accept(diagnosis));
	}

	private boolean isAlone() {
		return this.table.clusterSize() <= 1 && !this.self.isLeaving();
	}

	/** The arrival itself reports a refusal, and a state that does not arrive. */
	private boolean hasStartedAlone() {
		return this.arrival.state().isEstablished() && isAlone() && this.table.size() <= 1;
	}

	private Diagnosis buildDiagnosis(List<SeedCheck.Seed> checked) {
		MemberlistConfig config = this.context.config();
		MemberlistMetrics metrics = this.context.metrics();
		Diagnosis.Self self = new Diagnosis.Self(config.name(), Addresses.format(this.localAddress.bound()),
				Addresses.format(this.localAddress.advertised()), this.localAddress.choiceReason(),
				this.table.clusterSize(), this.arrival.state());
		Diagnosis.Condition condition = new Diagnosis.Condition(this.context.runtime().wallClock(),
				metrics.healthScore(), metrics.count(Counter.STALLS), Duration.ofNanos(metrics.maxStallNanos()));
		Findings findings = new Findings(this.context, this.localAddress, this.table, this.joiner, isAlone());
		findings.checkCertificate();
		findings.checkSeedProviders(this.seeds.providerResults());
		if (this.withdrawn.getAsBoolean()) {
			findings.addWithdrawalCause();
		}
		else {
			findings.checkSeeds(checked);
			findings.checkDroppedTraffic(checked);
			findings.checkMembers();
		}
		findings.checkPauses();
		return new Diagnosis(findings.toRankedList(), self,
				checked.stream().map((seed) -> seed.toDiagnosis(this.joiner::lastAttempt)).toList(),
				this.seeds.providerResults(), this.context.refusals().summarizeByReason(), condition,
				fingerprints(config));
	}

	private static Diagnosis.Fingerprints fingerprints(MemberlistConfig config) {
		List<String> keys = config.encryption().keyring().keys().stream().map(Keyring::fingerprint).toList();
		return new Diagnosis.Fingerprints(keys,
				config.label().isEmpty() ? null : Keyring.fingerprint(config.label().getBytes(StandardCharsets.UTF_8)));
	}

	/** Stays silent for a member that is meant to be the first of its cluster. */
	private void warnIfStillAlone(Diagnosis diagnosis) {
		if (!hasStartedAlone() || diagnosis.findings()
			.stream()
			.anyMatch((finding) -> finding.problem().equals(Findings.ALL_SEEDS_ARE_SELF.problem()))) {
			return;
		}
		logger.warn("Member {} has reached no other member within {} s. It advertises the address {} ({}).{}",
				diagnosis.self().name(), JOIN_WARNING_DELAY.toSeconds(), diagnosis.self().advertised(),
				diagnosis.self().reason(), formatFindings(diagnosis));
	}

}
