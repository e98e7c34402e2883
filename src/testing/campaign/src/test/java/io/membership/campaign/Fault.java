package io.membership.campaign;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The kinds of faults. */
enum Fault {

	/** The network loses packets. */
	LOSS(NetworkFaults::loss),
	/** The network is slow, reorders packets and repeats some. */
	LATENCY(NetworkFaults::latency),
	/** The network changes bytes of packets. */
	CORRUPTION(NetworkFaults::corruption),
	/** A member may send only some packets a second. */
	RATE_LIMIT(NetworkFaults::rateLimit),
	/** Large packets vanish. */
	SMALL_MTU(NetworkFaults::smallMtu),
	/** The network splits into parts. */
	PARTITION(NetworkFaults::partition),
	/** The network splits into halves, again and again. */
	FLAPPING_HALVES(NetworkFaults::flappingHalves),
	/** One member connects two halves, now and then. */
	FLAPPING_BRIDGE(NetworkFaults::flappingBridge),
	/** Each member reaches only its neighbors. */
	RING(NetworkFaults::ring),
	/** One link after the other breaks. */
	LINK_AFTER_LINK(NetworkFaults::linkAfterLink),
	/** One member does not reach another one, but hears it. */
	ONE_WAY(NetworkFaults::oneWay),
	/** Two members do not reach each other, but all others. */
	BROKEN_LINK(NetworkFaults::brokenLink, true),
	/** No packet reaches a member. */
	DEAF(NetworkFaults::deaf),
	/** No packet of a member reaches another one. */
	MUTE(NetworkFaults::mute),
	/** Streams do not work. */
	NO_TCP(NetworkFaults::noTcp, true),
	/** A member has no route to any other. */
	NO_ROUTE(NetworkFaults::noRoute),
	/** A firewall rejects all traffic of a member for two seconds. */
	REJECTING_FIREWALL(Firewalls::reject),

	/** The source addresses of some members are translated. */
	NAT(Firewalls::translate, true),

	/** Several members publish far more user events than Serf's buffer holds. */
	BURST(SenderFaults::burst, true),

	/** A process dies after only some of its packets have left. */
	CRASH_WHILE_SENDING(SenderFaults::crashMidway),

	/** A member restarts immediately after it has run a query. */
	RESTART_AFTER_QUERY(SenderFaults::restartAfterQuery),

	/** The listeners of a member take their time. */
	SLOW_LISTENER(SenderFaults::slowListener, true),

	/** A process stops, as by SIGSTOP or a long garbage collection. */
	PAUSE(ProcessFaults::pause, true),
	/** A machine is suspended: its process stops, and what is sent to it is lost. */
	SUSPENSION(ProcessFaults::suspension, true),
	/** A process gets no CPU for a part of each second. */
	THROTTLING(ProcessFaults::throttling, true),
	/** A process needs time for everything. */
	SLOW_MOTION(ProcessFaults::slowMotion),
	/** Application code, or the disk, blocks. */
	STUCK_THREADS(ProcessFaults::stuckThreads, true),
	/** The wall clock jumps. */
	CLOCK_STEP(ProcessFaults::clockStep, true),
	/** All clocks of a member are too fast or too slow. */
	CLOCK_DRIFT(ProcessFaults::clockDrift, true),
	/** A process dies and is started again. */
	CRASH(ProcessFaults::crash),
	/** A host vanishes without closing its connections, and is back within seconds. */
	UNSEEN_RESTART(ProcessFaults::unseenRestart),

	/** Many processes die at once. */
	MASS_RESTART(ProcessFaults::massRestart),
	/** A process dies and returns at another address. */
	MOVE(Operations::move),
	/** One after the other, pairs of members restart with each other's address. */
	ADDRESS_SWAP(Operations::addressSwap),
	/** A member returns at its address with another name. */
	RENAME(Operations::rename),
	/** While a member is away, a member of another cluster has its address. */
	TAKEN_ADDRESS(Operations::takenAddress),
	/** A member leaves and returns. */
	LEAVE(Operations::leave),

	/** A member announces its leave long before it leaves, and returns. */
	SLOW_LEAVE(Operations::slowLeave),
	/** A member that has crashed, or is cut off, is forced to leave, and returns. */
	FORCED_LEAVE(Operations::forcedLeave),
	/** The same, and the others forget it at once. */
	PRUNE(Operations::prune),
	/** A member forgets another one. */
	FORGET(Operations::forget),
	/** A member restarts with other protocol versions. */
	OTHER_VERSION(Operations::otherVersion),
	/** The keys of the cluster are rotated, half of the time during a partition. */
	KEY_ROTATION(Operations::keyRotation),
	/** The disk of a member is full. */
	FULL_DISK(ProcessFaults::fullDisk, true),
	/** A machine crashes, and the end of the snapshot is lost. */
	TORN_DISK(ProcessFaults::tornDisk),
	/** A machine crashes, and the snapshot is lost. */
	LOST_DISK(ProcessFaults::lostDisk),
	/** Sends and connections throw exceptions. */
	SEND_EXCEPTIONS((fault) -> fault.cluster.exceptions.failSends(fault)),

	/** A blocking task throws an exception. */
	TASK_EXCEPTION((fault) -> fault.cluster.exceptions.failBlockingTask(fault)),

	/** A hostile node lies about members. */
	POISON(Intruder::poison),
	/** A hostile node repeats packets of members. */
	REPLAY(Intruder::replay),
	/** A hostile node floods a member with garbage. */
	FLOOD(Intruder::flood);

	/**
	 * These have separate scenarios, because any other scenario fails at its first
	 * exception.
	 */
	static final Set<Fault> EXCEPTIONS = EnumSet.of(SEND_EXCEPTIONS, TASK_EXCEPTION);

	private static final Set<Fault> HOSTILE = EnumSet.of(POISON, REPLAY, FLOOD);

	private static final Set<Fault> PARTITIONS = EnumSet.of(PARTITION, FLAPPING_HALVES, FLAPPING_BRIDGE, KEY_ROTATION);

	private final Consumer<ActiveFault> strike;

	private final boolean calm;

	Fault(Consumer<ActiveFault> strike) {
		this(strike, false);
	}

	Fault(Consumer<ActiveFault> strike, boolean calm) {
		this.strike = strike;
		this.calm = calm;
	}

	/** Whether the fault must not make any member accuse one that has no fault. */
	boolean isCalm() {
		return this.calm;
	}

	/** Whether the fault can split the cluster into parts that have no contact. */
	boolean canPartition() {
		return PARTITIONS.contains(this);
	}

	void strike(ActiveFault fault) {
		this.strike.accept(fault);
	}

	String text() {
		return name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}

	/** The kinds that a scenario may have. */
	static List<Fault> all(boolean hostile) {
		return Arrays.stream(values())
			.filter((fault) -> !EXCEPTIONS.contains(fault))
			.filter((fault) -> hostile || !fault.isHostile())
			.toList();
	}

	/** Returns a scenario for each of the faults that plain gossip handles well. */
	static List<Variant> targeted(long seed) {
		return Stream.of(BURST, CRASH_WHILE_SENDING, RESTART_AFTER_QUERY, REJECTING_FIREWALL, NAT, LOSS)
			.map((fault) -> Variant.of(seed, fault))
			.toList();
	}

	boolean isHostile() {
		return HOSTILE.contains(this);
	}

}
