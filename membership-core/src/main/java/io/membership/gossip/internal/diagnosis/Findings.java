package io.membership.gossip.internal.diagnosis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.ArrayList;
import java.util.List;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.table.Advice;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.RefusalAdvice;
import io.membership.runtime.PacketProtocol;
import org.jspecify.annotations.Nullable;

/** Derives problems and recommended actions from the state of a member. */
public final class Findings {

	/** Expected for the first member of a cluster. */
	public static final Advice ONLY_SELF = new Advice("All seeds lead to this member itself.",
			"Add the address of another member to membership.join.");

	private static final String BOTH_DIRECTIONS = "Let UDP pass between the members in both directions.";

	private static final long LONG_STALL_MILLIS = 1000;

	private final NodeContext context;

	private final LocalAddress local;

	private final boolean alone;

	private final List<Advice> all = new ArrayList<>();

	Findings(NodeContext context, LocalAddress local, boolean alone) {
		this.context = context;
		this.local = local;
		this.alone = alone;
	}

	/** Returns the distinct problems, starting with those that isolate the member. */
	List<Diagnosis.Finding> all() {
		return this.all.stream().distinct().map((advice) -> advice.at(this.context.runtime().wallClock())).toList();
	}

	void ofProviders(List<Diagnosis.Provider> providers) {
		for (Diagnosis.Provider provider : providers) {
			if (provider.last().error() != null) {
				add("The seed provider '" + provider.name() + "' has failed: " + provider.last().error() + ".",
						"Check it, or set membership.join.");
			}
			else if (provider.seeds() == 0 && this.alone) {
				add("The seed provider '" + provider.name() + "' knows no address.",
						"Check that other members are registered there.");
			}
		}
	}

	void ofSeeds(List<SeedCheck.Seed> seeds) {
		if (seeds.isEmpty() && this.context.config().seeds().isEmpty() && this.alone) {
			add("No member to join is configured.", "Set membership.join to the address of another member.");
		}
		if (this.alone && !seeds.isEmpty() && seeds.stream().allMatch(Findings::leadsOnlyHere)) {
			this.all.add(ONLY_SELF);
		}
		for (SeedCheck.Seed seed : seeds) {
			if (seed.error != null) {
				add("The seed " + SafeText.of(seed.text) + " leads to no address: " + seed.error + ".",
						"Correct membership.join, or check the name server.");
			}
			seed.targets.stream().filter((target) -> !target.isSelf).forEach(this::ofTarget);
		}
	}

	private static boolean leadsOnlyHere(SeedCheck.Seed seed) {
		return seed.error == null && seed.targets.stream().allMatch((target) -> target.isSelf);
	}

	private void ofTarget(SeedCheck.Target target) {
		String address = Addresses.format(target.address);
		if (!this.local.canSendTo(target.address)) {
			add(address + " is an IPv6 address, but this member is bound to IPv4.",
					"Remove membership.bind-address, or join by IPv4 addresses.");
		}
		else if (target.tcp == null) {
			this.all.add(ofFailure(address, target.tcpFailure, target.udp != null));
		}
		else if (target.udp == null) {
			ofMissingPackets(address);
		}
		if (Diagnoser.isLoopback(this.local.advertised()) && !Diagnoser.isLoopback(target.address)) {
			add("This member advertises " + Addresses.format(this.local.advertised())
					+ ", which leads other members to their own machine.",
					"Set membership.advertise-address, or remove membership.bind-address.");
		}
	}

	private Advice ofFailure(String address, @Nullable IOException failure, boolean answersByUdp) {
		Advice refusal = (failure != null) ? RefusalAdvice.of(failure, address, this.context.config()) : null;
		if (refusal != null) {
			return refusal;
		}
		if (answersByUdp) {
			return new Advice(address + " answers by UDP, but not by TCP.",
					"Let TCP pass between the members in both directions.");
		}
		if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
			return new Advice("There is no member at " + address + ": " + failure.getMessage() + ".",
					"Start it, or correct its address in membership.join.");
		}
		return new Advice(address + " does not answer, neither by TCP nor by UDP.",
				"Check that the member runs, and that firewalls let TCP and UDP pass to its port.");
	}

	void ofRefusals(List<Diagnosis.Refusal> refusals) {
		for (Diagnosis.Refusal refusal : refusals) {
			Advice finding = refusal.peers().isEmpty() ? null
					: RefusalAdvice.of(refusal.reason(), refusal.peers().get(0), this.context.config());
			if (finding != null) {
				this.all.add(finding);
			}
		}
		if (this.context.metrics().count(Counter.NAME_CONFLICTS) > 0) {
			add("Two members use one name.",
					"Give each member a unique membership.node-name; see the log for the addresses.");
		}
	}

	void ofCondition(Diagnosis.Condition condition) {
		if (condition.longestStall().toMillis() >= LONG_STALL_MILLIS) {
			add("This member was stalled for up to " + condition.longestStall().toMillis() + " ms.",
					"Look for long garbage collections, CPU limits, and suspended machines.");
		}
		if (this.context.metrics().probes(ProbeOutcome.TCP) > 0 && !hasPacketsByTcp()) {
			add("Some members answer by TCP, but not by UDP.", BOTH_DIRECTIONS);
		}
	}

	private void ofMissingPackets(String address) {
		if (hasPacketsByTcp()) {
			add(address + " answers on the connection of this member, but has not opened one to it in time.",
					"If this lasts, let TCP pass between the members in both directions.");
		}
		else {
			add(address + " answers by TCP, but not by UDP.", BOTH_DIRECTIONS);
		}
	}

	/** The first packet waits for a connection then, so a late answer is expected. */
	private boolean hasPacketsByTcp() {
		return this.context.config().transport().packets() == PacketProtocol.TCP;
	}

	private void add(String problem, String action) {
		this.all.add(new Advice(problem, action));
	}

}
