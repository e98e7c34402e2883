package io.membership.nemesis;

import java.util.function.Consumer;

/** Faults that strike real members. Each ends before the members must agree again. */
enum Fault {

	/** The network splits into halves. */
	HALVES(NetworkFaults::halves),
	/** One member is cut off. */
	MINORITY(NetworkFaults::minority),
	/**
	 * The network splits into halves, again and again, for less than a suspicion takes.
	 */
	FLAPPING_HALVES(NetworkFaults::flappingHalves),
	/** One member does not reach another one, but hears it. */
	ONE_WAY(NetworkFaults::oneWay),
	/** Nothing reaches a member. */
	DEAF(NetworkFaults::deaf),
	/** A firewall stops the packets from and to a member, but not its streams. */
	NO_UDP(NetworkFaults::noUdp),
	/** A firewall stops the streams from and to a member, but not its packets. */
	NO_TCP(NetworkFaults::noTcp),

	/**
	 * A firewall refuses connections to a member, and stops the packets of some others.
	 */
	REJECTING_FIREWALL(NetworkFaults::rejectingFirewall),
	/** The network loses packets, those of streams too. */
	LOSS(NetworkFaults::loss),
	/** Large packets to and from a member vanish. */
	SMALL_MTU(NetworkFaults::smallMtu),
	/** A process stops. */
	PAUSE(ProcessFaults::pause),
	/** Two processes stop. */
	TWO_PAUSES(ProcessFaults::twoPauses),
	/**
	 * A process shares a small quota of processor time with a program that takes it all.
	 */
	THROTTLING(ProcessFaults::throttling),
	/** Half of the processes are killed. */
	KILLED_HALF(ProcessFaults::killedHalf),
	/** All processes are killed and started at once. */
	MASS_RESTART(ProcessFaults::massRestart),
	/** One process after the other is killed and started at once. */
	ROLLING_RESTART(ProcessFaults::rollingRestart),
	/** The disk of a member is full. */
	FULL_DISK(ProcessFaults::fullDisk),

	/** One process ends. All members know it without a suspicion, the peers too. */
	KILLED_PROCESS(ExitFaults::killedProcess),

	/** One process ends, but the end of its connections does not reach the others. */
	HALF_OPEN_STREAMS(ExitFaults::halfOpenStreams),

	/** One member sends from a translated address, and then its process ends. */
	NAT(ExitFaults::nat),

	/** Another program takes the port of a member. */
	REUSED_PORT(ExitFaults::reusedPort),

	/** A process is back at its address before any verdict. */
	QUICK_RESTART(ExitFaults::quickRestart);

	private final Consumer<NemesisCluster> strike;

	Fault(Consumer<NemesisCluster> strike) {
		this.strike = strike;
	}

	void strike(NemesisCluster cluster) {
		cluster.history().newsEnds();
		cluster.history().note(name());
		this.strike.accept(cluster);
		cluster.history().reasonsEnd();
	}

}
