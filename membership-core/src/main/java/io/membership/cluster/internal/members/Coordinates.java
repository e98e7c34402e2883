package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterCounters;
import io.membership.cluster.internal.coordinate.Coordinate;
import io.membership.cluster.internal.coordinate.CoordinateClient;
import io.membership.cluster.internal.coordinate.CoordinateConfig;
import io.membership.gossip.Member;
import io.membership.internal.SafeText;
import io.membership.internal.wire.CoordinatePayload;
import io.membership.internal.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains network coordinates: the local one, which every answered ping refines, and
 * the latest one of each peer. Confined to the event loop, except for {@link #of}.
 */
public final class Coordinates {

	private static final Logger logger = LoggerFactory.getLogger(Coordinates.class);

	private final String self;

	private final CoordinateClient own;

	private final Map<String, Coordinate> others = new ConcurrentHashMap<>();

	private final Consumer<byte[]> ackPayload;

	private final ClusterCounters metrics;

	public Coordinates(String self, RandomGenerator random, Consumer<byte[]> ackPayload, ClusterCounters metrics) {
		this.self = self;
		this.own = new CoordinateClient(CoordinateConfig.defaults(), random);
		this.ackPayload = ackPayload;
		this.metrics = metrics;
	}

	/** Starts to send this member's coordinate in its acks. */
	public void start() {
		publish();
	}

	public @Nullable Coordinate of(String name) {
		return name.equals(this.self) ? this.own.coordinate() : this.others.get(name);
	}

	void forget(String name) {
		this.others.remove(name);
		this.own.forget(name);
	}

	public void pinged(Member member, Duration roundTrip, byte[] payload) {
		try {
			CoordinatePayload decoded = CoordinatePayload.decode(payload);
			if (decoded == null) {
				return;
			}
			Coordinate other = new Coordinate(decoded.vec(), decoded.error(), decoded.adjustment(), decoded.height());
			String rejected = this.own.update(member.name(), other, roundTrip);
			if (rejected == null) {
				this.others.put(member.name(), other);
				publish();
				return;
			}
			logger.debug("Coordinate of {} rejected: {}", SafeText.of(member.name()), rejected);
		}
		catch (WireException | IllegalArgumentException ex) {
			logger.debug("Coordinate of {} rejected: {}", SafeText.of(member.name()), ex.getMessage());
		}
	}

	private void publish() {
		Coordinate now = this.own.coordinate();
		long resets = this.own.resets();
		this.metrics.observe(ClusterMetrics.Gauge.COORDINATE_RESETS, () -> resets);
		this.ackPayload
			.accept(new CoordinatePayload(now.vector(), now.error(), now.adjustment(), now.height()).encode());
	}

}
