package io.membership.gossip.internal.context;

import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;
import java.util.zip.CRC32;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.AddressStatus;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;

/**
 * The context shared by all parts of one member. A part receives all other dependencies
 * through its constructor.
 *
 * @param config the settings of the member
 * @param runtime its event loop, clock and randomness
 * @param runningListeners the calls of its listeners that are in progress
 * @param metrics its counters and gauges
 * @param refusals counts inbound traffic that it drops, and logs its senders
 * @param memory the memory budget
 * @param eventBacklog counts the user events that wait outside of the gossip queues
 * @param topicBacklog counts the messages that wait to be sent on reliable topics
 * @param pauseDetector schedules the timers of the protocol and measures how late they
 * fire
 * @param addressStatus whether the advertised address works
 * @param runId the id of this run, see {@link io.membership.gossip.Membership#runId()}
 * @param applicationHash supplies {@link #application()}, which can be set after the
 * start
 */
public record NodeContext(MemberlistConfig config, NodeRuntime runtime, RunningListeners runningListeners,
		MemberlistMetrics metrics, Refusals refusals, MemoryBudget memory, BacklogCounter eventBacklog,
		BacklogCounter topicBacklog, PauseDetector pauseDetector, AddressStatus addressStatus, long runId,
		IntSupplier applicationHash) {

	public static NodeContext create(MemberlistConfig config, NodeRuntime runtime, RunningListeners runningListeners,
			MemberlistMetrics metrics, MemoryBudget memory, IntSupplier applicationHash) {
		metrics.resetForNewRun(runtime.nanoTime());
		AddressStatus addressStatus = new AddressStatus();
		metrics.setAddressStatus(addressStatus);
		return new NodeContext(config, runtime, runningListeners, metrics, new Refusals(config, runtime, metrics),
				memory, metrics.eventBacklog(), metrics.topicBacklog(),
				new PauseDetector(runtime, metrics, config.probe().timeout().toNanos()), addressStatus,
				Math.max(1, runtime.wallClock().toEpochMilli()), applicationHash);
	}

	/**
	 * Hashes an application's name for the wire.
	 * @return a value from 1 to 65535, or 0 for an empty name
	 */
	public static int hashApplication(String name) {
		CRC32 checksum = new CRC32();
		checksum.update(name.getBytes(StandardCharsets.UTF_8));
		return name.isEmpty() ? 0 : 1 + (int) (checksum.getValue() % 0xffff);
	}

	/** Returns the hash of this application's name, or 0 if it is unknown. */
	public int application() {
		return this.applicationHash.getAsInt();
	}

	/**
	 * Returns whether a peer's hash is this application's. An unknown one counts as such.
	 */
	public boolean isOwnApplication(int hash) {
		return hash == 0 || hash == application();
	}

	/** Returns the name of the local member. */
	public String name() {
		return this.config.name();
	}

	public boolean isSelf(String name) {
		return name.equals(this.config.name());
	}

	/** Returns the monotonic time of the runtime in nanoseconds. */
	public long now() {
		return this.runtime.nanoTime();
	}

}
