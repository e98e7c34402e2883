package io.membership.channel.internal.map;

import io.membership.channel.StateChannel;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts the writes of a map. Those that are made before the event loop takes its
 * turn share one change, so batching adds no delay. Thread-safe.
 */
final class MapOutbox {

	private static final int MAX_BATCH_BYTES = 32 * 1024;

	private final StateChannel channel;

	private final MapState state;

	private final MapClock clock;

	private @Nullable ByteWriter batch;

	private boolean sendScheduled;

	MapOutbox(StateChannel channel, MapState state, MapClock clock) {
		this.channel = channel;
		this.state = state;
		this.clock = clock;
	}

	synchronized void add(MapEntry entry) {
		NodeRuntime runtime = this.clock.runtime();
		if (runtime == null) {
			return;
		}
		ByteWriter out = (this.batch != null) ? this.batch : this.state.header();
		this.batch = out;
		entry.write(out, this.clock.millis());
		if (out.size() >= MAX_BATCH_BYTES) {
			send();
		}
		else if (!this.sendScheduled) {
			this.sendScheduled = true;
			runtime.execute(this::sendOnSchedule);
		}
	}

	synchronized void send() {
		if (this.batch != null) {
			this.channel.broadcast(this.batch.toByteArray());
			this.batch = null;
		}
	}

	/**
	 * Discards the writes of a stopped member, whose times to live are outdated. The
	 * exchange at the start carries them.
	 */
	synchronized void reset() {
		this.batch = null;
		this.sendScheduled = false;
	}

	private synchronized void sendOnSchedule() {
		this.sendScheduled = false;
		send();
	}

}
