package io.membership.nemesis;

import java.util.function.Consumer;

/** Faults that strike real members. Each ends before the members must agree again. */
enum Fault {

	/** The network falls into halves. */
	HALVES(Links::halves),
	/** One member is cut off. */
	MINORITY(Links::minority),
	/**
	 * The network falls into halves, again and again, for less than a suspicion takes.
	 */
	FLAPPING_HALVES(Links::flappingHalves),
	/** One member does not reach another one, but hears it. */
	ONE_WAY(Links::oneWay),
	/** Nothing reaches a member. */
	DEAF(Links::deaf),
	/** A firewall stops the packets from and to a member, but not its streams. */
	NO_UDP(Links::noUdp),
	/** A firewall stops the streams from and to a member, but not its packets. */
	NO_TCP(Links::noTcp),

	/**
	 * A firewall refuses connections to a member, and stops the packets of some others.
	 */
	REJECTING_FIREWALL(Links::rejectingFirewall),
	/** The network loses packets, those of streams too. */
	LOSS(Links::loss),
	/** Large packets to and from a member vanish. */
	SMALL_MTU(Links::smallMtu),
	/** A process stops. */
	PAUSE(Processes::pause),
	/** Two processes stop. */
	TWO_PAUSES(Processes::twoPauses),
	/**
	 * A process shares a small quota of processor time with a program that takes it all.
	 */
	THROTTLING(Processes::throttling),
	/** Half of the processes are killed. */
	KILLED_HALF(Processes::killedHalf),
	/** All processes are killed and started at once. */
	MASS_RESTART(Processes::massRestart),
	/** One process after the other is killed and started at once. */
	ROLLING_RESTART(Processes::rollingRestart),
	/** The disk of a member is full. */
	FULL_DISK(Processes::fullDisk),

	/** One process ends. All members know it without a suspicion, the peers too. */
	KILLED_PROCESS(Exits::killedProcess),

	/** One process ends, but the end of its connections does not reach the others. */
	HALF_OPEN_STREAMS(Exits::halfOpenStreams),

	/** One member sends from a translated address, and then its process ends. */
	NAT(Exits::nat),

	/** Another program takes the port of a member. */
	REUSED_PORT(Exits::reusedPort),

	/** A process is back at its address before any verdict. */
	QUICK_RESTART(Exits::quickRestart);

	private final Consumer<Arena> strike;

	Fault(Consumer<Arena> strike) {
		this.strike = strike;
	}

	void strike(Arena arena) {
		arena.history().newsEnds();
		arena.history().note(name());
		this.strike.accept(arena);
		arena.history().reasonsEnd();
	}

}
