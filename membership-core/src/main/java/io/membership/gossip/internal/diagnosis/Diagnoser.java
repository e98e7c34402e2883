package io.membership.gossip.internal.diagnosis;

import java.net.InetSocketAddress;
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
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.GossipCounters;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.sync.Joiner;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.internal.wire.MessageType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Diagnoses why this member does not see its peers, by contacting all seeds and adding
 * recent observations. Logs the findings if no seed is reached soon after startup, or if
 * no peer probes this member after it has joined. Confined to the event loop.
 */
public final class Diagnoser {

	/** Time after the start in which a seed should have been reached. */
	static final Duration PATIENCE = Duration.ofSeconds(30);

	/** Probe intervals after a join in which a peer should have probed this member. */
	private static final int PROBE_INTERVALS = 5;

	private static final Logger logger = LoggerFactory.getLogger(Diagnoser.class);

	private final NodeContext context;

	private final LocalAddress local;

	private final MemberTable table;

	private final LocalMember self;

	private final SeedSource seeds;

	private final Joiner joiner;

	private final SeedCheck.Tools tools;

	/** Whether this member has lost its name and stopped all traffic. */
	private final BooleanSupplier withdrawn;

	/** Callers waiting for the running check. */
	private final List<Consumer<Diagnosis>> waiting = new ArrayList<>();

	public Diagnoser(NodeContext context, LocalAddress local, MemberTable table, LocalMember self, SeedSource seeds,
			Joiner joiner, SeedCheck.Tools tools, BooleanSupplier withdrawn) {
		this.context = context;
		this.local = local;
		this.table = table;
		this.self = self;
		this.seeds = seeds;
		this.joiner = joiner;
		this.tools = tools;
		this.withdrawn = withdrawn;
	}

	/**
	 * Monitors the first join. It counts as successful even if the peers have since left
	 * or failed.
	 */
	public void start() {
		if (!this.seeds.isEmpty()) {
			this.context.pauses().after(PATIENCE.toNanos(), () -> {
				if (isAlone() && !hasMetOthers()) {
					diagnose(this::warn);
				}
			});
			awaitProbe(false);
		}
	}

	/**
	 * A seed answers a join before it accepts the member, so the first probe by a peer is
	 * the only proof of membership.
	 */
	private void awaitProbe(boolean joined) {
		long interval = Math.max(Duration.ofSeconds(1).toNanos(), this.context.config().probe().interval().toNanos());
		this.context.pauses().after(interval * PROBE_INTERVALS, () -> {
			if (this.context.metrics().messagesReceived(MessageType.PING) > 0 || this.self.isLeaving()
					|| this.withdrawn.getAsBoolean()) {
				return;
			}
			if (joined && !isAlone()) {
				diagnose(this::warnOfNoProbe);
			}
			else {
				awaitProbe(!isAlone());
			}
		});
	}

	private void warnOfNoProbe(Diagnosis diagnosis) {
		if (!diagnosis.findings().isEmpty() && this.context.metrics().messagesReceived(MessageType.PING) == 0) {
			logger.warn("Member {} has reached a cluster, but no other member has contacted it since.{}",
					diagnosis.self().name(), list(diagnosis));
		}
	}

	private static String list(Diagnosis diagnosis) {
		return diagnosis.findings()
			.stream()
			.map((finding) -> System.lineSeparator() + "  - " + finding)
			.collect(Collectors.joining());
	}

	/**
	 * Contacts the seeds; takes up to {@link SeedCheck#LIMIT}.
	 * @param done receives the result; concurrent calls share one check
	 */
	public void diagnose(Consumer<Diagnosis> done) {
		this.waiting.add(done);
		if (this.waiting.size() == 1) {
			new SeedCheck(this.context, this.local, this.tools, this.seeds.known(), this::checked).start();
		}
	}

	private void checked(List<SeedCheck.Seed> checked) {
		Diagnosis diagnosis = describe(checked);
		List<Consumer<Diagnosis>> all = List.copyOf(this.waiting);
		this.waiting.clear();
		all.forEach((done) -> done.accept(diagnosis));
	}

	private boolean isAlone() {
		return this.table.clusterSize() <= 1 && !this.self.isLeaving();
	}

	private boolean hasMetOthers() {
		return this.table.size() > 1;
	}

	private Diagnosis describe(List<SeedCheck.Seed> checked) {
		MemberlistConfig config = this.context.config();
		GossipCounters metrics = this.context.metrics();
		Diagnosis.Self self = new Diagnosis.Self(config.name(), Addresses.format(this.local.bound()),
				Addresses.format(this.local.advertised()), this.local.reason(), this.table.clusterSize());
		Diagnosis.Condition condition = new Diagnosis.Condition(this.context.runtime().wallClock(),
				metrics.healthScore(), metrics.count(Counter.STALLS), Duration.ofNanos(metrics.maxStallNanos()));
		Findings findings = new Findings(this.context, this.local, this.table, this.joiner, isAlone());
		findings.ofCertificate();
		findings.ofProviders(this.seeds.providers());
		if (this.withdrawn.getAsBoolean()) {
			findings.ofWithdrawal();
		}
		else {
			findings.ofSeeds(checked);
			findings.ofRefusals(checked);
			findings.ofMembers();
		}
		findings.ofPauses();
		return new Diagnosis(self, checked.stream().map((seed) -> seed.describe(this.joiner::lastAttempt)).toList(),
				this.seeds.providers(), this.context.refusals().latest(), condition, fingerprints(config),
				findings.all());
	}

	private static Diagnosis.Fingerprints fingerprints(MemberlistConfig config) {
		List<String> keys = config.encryption().keyring().keys().stream().map(Keyring::fingerprint).toList();
		return new Diagnosis.Fingerprints(keys,
				config.label().isEmpty() ? null : Keyring.fingerprint(config.label().getBytes(StandardCharsets.UTF_8)));
	}

	/** Stays silent for a member that is meant to be the first of its cluster. */
	private void warn(Diagnosis diagnosis) {
		if (!isAlone() || hasMetOthers()
				|| diagnosis.findings()
					.stream()
					.anyMatch((finding) -> finding.problem().equals(Findings.ONLY_SELF.problem()))) {
			return;
		}
		logger.warn("Member {} has reached no other member within {} s. It advertises the address {} ({}).{}",
				diagnosis.self().name(), PATIENCE.toSeconds(), diagnosis.self().advertised(), diagnosis.self().reason(),
				list(diagnosis));
	}

	static boolean isLoopback(InetSocketAddress address) {
		return address.getAddress().isLoopbackAddress();
	}

}
