package io.membership.simulation;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/*
 * Simulates the two kernels and the network of one TCP connection. A segment that is lost or
 * blocked is sent again after a timeout that doubles, so a stream survives loss, and a short
 * cut, at the price of delay; each end has its own limit for how long it waits. The kernel
 * works also while the process is paused: connections are established, data is taken, and
 * written data still goes out after the process closed its end.
 */
/** The wire between the two ends of a stream. */
final class SimulatedStream {

	private static final long SYN_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long DATA_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long MAX_RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(64);

	private static final int MAX_CHUNKS = 4;

	/** Half of the chunk boundaries fall in the header, where scanner bugs are likely. */
	private static final int EARLY_SPLIT_RANGE_BYTES = 24;

	final DefaultSimulation simulation;

	final Timeline timeline;

	final SimulatedNode clientNode;

	/** The client's ephemeral address, which the server sees. */
	final InetSocketAddress clientAddress;

	final InetSocketAddress serverAddress;

	private final int natGeneration;

	private final SimulatedTransport client;

	/** Known once the SYN has been answered. */
	@Nullable SimulatedTransport server;

	SimulatedStream(DefaultSimulation simulation, SimulatedTransport client, InetSocketAddress clientAddress,
			InetSocketAddress serverAddress) {
		this.simulation = simulation;
		this.timeline = simulation.timeline();
		this.client = client;
		this.clientNode = client.node();
		this.clientAddress = clientAddress;
		this.serverAddress = serverAddress;
		this.natGeneration = currentNatGeneration();
	}

	private int currentNatGeneration() {
		return this.simulation.network()
			.middleboxes()
			.connectionGeneration(this.clientNode.address, this.serverAddress);
	}

	LinkConditions conditionsToServer() {
		return this.simulation.network().conditions(this.clientNode.address, this.serverAddress);
	}

	/**
	 * Retransmits the SYN until it is answered, the client gives up, or the retries run
	 * out.
	 * @param pending whether the client still wants to connect
	 * @param tryAnswer called when the SYN arrives; returns whether there is any answer
	 */
	void sendSyn(BooleanSupplier pending, BooleanSupplier tryAnswer) {
		sendSyn(SYN_RETRY_NANOS, pending, tryAnswer);
	}

	private void sendSyn(long retry, BooleanSupplier pending, BooleanSupplier tryAnswer) {
		if (!pending.getAsBoolean() || retry > MAX_RETRY_DELAY_NANOS) {
			return;
		}
		Runnable again = () -> sendSyn(retry * 2, pending, tryAnswer);
		LinkConditions link = conditionsToServer();
		if (isSegmentLost(link, true)) {
			this.timeline.schedule(this.timeline.timeAfter(retry), Timeline.INBOUND_PHASE, again::run);
			return;
		}
		this.timeline.schedule(this.timeline.timeAfter(randomLatencyNanos(link)), Timeline.INBOUND_PHASE, () -> {
			if (!tryAnswer.getAsBoolean()) {
				this.timeline.schedule(this.timeline.timeAfter(retry), Timeline.INBOUND_PHASE, again::run);
			}
		});
	}

	/**
	 * Sends one segment to the server or the client, and retransmits it if it is lost.
	 */
	void sendSegment(boolean toServer, Runnable arrival) {
		sendSegment(toServer, DATA_RETRY_NANOS, arrival);
	}

	private void sendSegment(boolean toServer, long retry, Runnable arrival) {
		SimulatedTransport sender = toServer ? this.client : this.server;
		if ((sender != null && sender.hasHostVanished()) || retry > MAX_RETRY_DELAY_NANOS) {
			return;
		}
		LinkConditions link = toServer ? conditionsToServer()
				: this.simulation.network().conditions(this.serverAddress, this.clientNode.address);
		if (isSegmentLost(link, toServer)) {
			this.timeline.schedule(this.timeline.timeAfter(retry), Timeline.INBOUND_PHASE,
					() -> sendSegment(toServer, retry * 2, arrival));
		}
		else {
			this.timeline.schedule(this.timeline.timeAfter(randomLatencyNanos(link)), Timeline.INBOUND_PHASE,
					arrival::run);
		}
	}

	/** Splits the bytes of a write into one or several chunks. */
	List<byte[]> splitAtRandom(byte[] bytes) {
		int size = this.simulation.chunkBytes();
		int[] cuts = (size == 0) ? randomChunkBoundaries(bytes.length)
				: IntStream.rangeClosed(0, Math.ceilDiv(bytes.length, size))
					.map((i) -> Math.min(i * size, bytes.length))
					.toArray();
		return IntStream.range(1, cuts.length)
			.mapToObj((i) -> Arrays.copyOfRange(bytes, cuts[i - 1], cuts[i]))
			.toList();
	}

	/**
	 * Returns the offsets at which to split a frame, including its start and end. About
	 * half of all frames stay in one chunk.
	 */
	private int[] randomChunkBoundaries(int length) {
		SplittableRandom random = this.clientNode.networkRandom;
		int chunks = random.nextBoolean() ? 1 : random.nextInt(2, MAX_CHUNKS + 1);
		int[] cuts = new int[chunks + 1];
		cuts[chunks] = length;
		for (int index = 1; index < chunks; index++) {
			int bound = random.nextBoolean() ? Math.min(length, EARLY_SPLIT_RANGE_BYTES) : length;
			cuts[index] = (bound > 0) ? random.nextInt(bound) : 0;
		}
		Arrays.sort(cuts);
		int[] distinct = Arrays.stream(cuts).distinct().toArray();
		return (distinct.length > 1) ? distinct : new int[] { 0, length };
	}

	private boolean isSegmentLost(LinkConditions link, boolean toServer) {
		InetSocketAddress from = toServer ? this.clientNode.address : this.serverAddress;
		InetSocketAddress to = toServer ? this.serverAddress : this.clientNode.address;
		return this.natGeneration != currentNatGeneration() || link.streamsBlocked() || link.unreachable()
				|| !this.simulation.network().isReachable(from, to)
				|| (link.loss() > 0 && this.clientNode.networkRandom.nextDouble() < link.loss());
	}

	private long randomLatencyNanos(LinkConditions link) {
		return Network.randomLatencyNanos(link, this.clientNode.networkRandom);
	}

}
