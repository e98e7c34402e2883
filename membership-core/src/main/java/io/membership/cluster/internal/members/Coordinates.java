package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.coordinate.Vivaldi;
import io.membership.gossip.Member;
import io.membership.internal.spi.Coordinate;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.CoordinatePayload;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains network coordinates: the local one, which every answered ping refines, and
 * the latest one of each peer. Confined to the event loop, except for
 * {@link #coordinateOf}.
 */
public final class Coordinates {

	private static final Logger logger = LoggerFactory.getLogger(Coordinates.class);

	private final String localName;

	private final Vivaldi vivaldi;

	private final Map<String, Coordinate> peerCoordinates = new ConcurrentHashMap<>();

	private final Consumer<byte[]> ackPayloadSetter;

	private final ClusterMetrics metrics;

	public Coordinates(String localName, RandomGenerator random, Consumer<byte[]> ackPayloadSetter,
			ClusterMetrics metrics) {
		this.localName = localName;
		this.vivaldi = new Vivaldi(random);
		this.ackPayloadSetter = ackPayloadSetter;
		this.metrics = metrics;
	}

	/** Starts to send this member's coordinate in its acks. */
	public void start() {
		publishLocalCoordinate();
	}

	public @Nullable Coordinate coordinateOf(String name) {
		return name.equals(this.localName) ? this.vivaldi.local() : this.peerCoordinates.get(name);
	}

	void forget(String name) {
		this.peerCoordinates.remove(name);
		this.vivaldi.removePeer(name);
	}

	public void onPingCompleted(Member member, Duration roundTrip, byte[] payload) {
		try {
			CoordinatePayload decoded = CoordinatePayload.decode(payload);
			if (decoded == null) {
				return;
			}
			Coordinate other = new Coordinate(decoded.vec(), decoded.error(), decoded.adjustment(), decoded.height());
			if (this.vivaldi.learn(member.name(), other, roundTrip)) {
				this.peerCoordinates.put(member.name(), other);
				publishLocalCoordinate();
				return;
			}
			logger.debug("Coordinate of {} rejected: it or the round trip of {} is implausible",
					SafeText.of(member.name()), roundTrip);
		}
		catch (WireException ex) {
			logger.debug("Coordinate of {} rejected: {}", SafeText.of(member.name()), ex.getMessage());
		}
	}

	private void publishLocalCoordinate() {
		Coordinate now = this.vivaldi.local();
		long resets = this.vivaldi.resets();
		this.metrics.registerGauge(ClusterMetrics.Gauge.COORDINATE_RESETS, () -> resets);
		this.ackPayloadSetter
			.accept(new CoordinatePayload(now.point(), now.error(), now.adjustment(), now.height()).encode());
	}

}
