package io.membership.benchmarks.crowd;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.CoordinatePayload;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.SerfMessageType;

/**
 * The UDP side of the played members: gossips, refutes, and answers probes and queries.
 */
final class CrowdPackets {

	private static final long NACK_DELAY_MILLIS = 500;

	/** A query reaches the members in this many steps, which take two seconds. */
	private static final int QUERY_STEPS = 400;

	private static final long QUERY_STEP_MILLIS = 5;

	private final byte[] coordinate = new CoordinatePayload(new double[8], 0.2, 0, 1e-4).encode();

	private final Set<Long> answeredQueries = ConcurrentHashMap.newKeySet();

	private final Roster roster;

	private final Wire wire;

	private final ScheduledExecutorService timer;

	private final List<Message> header;

	CrowdPackets(Roster roster, Wire wire, ScheduledExecutorService timer, boolean library) {
		this.roster = roster;
		this.wire = wire;
		this.timer = timer;
		CRC32 recipient = new CRC32();
		recipient.update(Subject.NAME.getBytes(StandardCharsets.UTF_8));
		byte[] checksum = ByteBuffer.allocate(Integer.BYTES).putInt((int) recipient.getValue()).array();
		this.header = library ? List.of(new ExtensionMessage(ExtensionMessage.Kind.RECIPIENT, checksum)) : List.of();
	}

	void gossip(List<Message> messages) {
		this.wire.send(this.header, messages);
	}

	int receivedQueries() {
		return this.answeredQueries.size();
	}

	void onMessage(Message message) {
		if (message instanceof Message.Ping ping && this.roster.running(ping.node()) != null) {
			this.wire.send(new Message.Ack(ping.seqNo(), this.coordinate));
		}
		else if (message instanceof Message.IndirectPing ping) {
			onIndirectPing(ping);
		}
		else if (message instanceof Message.Suspect suspect) {
			gossip(this.roster.refute(suspect.node(), suspect.incarnation()));
		}
		else if (message instanceof Message.Dead dead) {
			gossip(this.roster.refute(dead.node(), dead.incarnation()));
		}
		else if (message instanceof Message.User user && user.payload()[0] == SerfMessageType.QUERY.code()) {
			onQuery(user.payload());
		}
	}

	private void onIndirectPing(Message.IndirectPing ping) {
		if (this.roster.running(ping.node()) != null) {
			this.wire.send(new Message.Ack(ping.seqNo(), null));
		}
		else if (ping.nack()) {
			this.timer.schedule(() -> this.wire.send(new Message.Nack(ping.seqNo())), NACK_DELAY_MILLIS,
					TimeUnit.MILLISECONDS);
		}
	}

	private void onQuery(byte[] encoded) {
		try {
			if (SerfCodec.decode(encoded) instanceof SerfMessage.Query query && query.name().equals(Subject.QUERY)
					&& this.answeredQueries.add(query.id())) {
				List<Map.Entry<String, String>> hosts = List.copyOf(this.roster.runningHosts().entrySet());
				for (int step = 0; step < QUERY_STEPS; step++) {
					List<Map.Entry<String, String>> reached = hosts.subList(step * hosts.size() / QUERY_STEPS,
							(step + 1) * hosts.size() / QUERY_STEPS);
					this.timer.schedule(() -> answer(query, reached), step * QUERY_STEP_MILLIS, TimeUnit.MILLISECONDS);
				}
			}
		}
		catch (WireException ex) {
			throw new IllegalStateException("Could not decode a query", ex);
		}
	}

	/** Each member answers with its IP address, in a separate packet. */
	private void answer(SerfMessage.Query query, List<Map.Entry<String, String>> hosts) {
		for (Map.Entry<String, String> host : hosts) {
			this.wire.send(Wire.wrap(query.reply(host.getKey(), 0, host.getValue().getBytes(StandardCharsets.UTF_8))));
		}
	}

}
