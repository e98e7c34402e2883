package io.membership.channel.internal.map;

import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.channel.StateChannel;
import io.membership.channel.internal.InternalChannels;
import io.membership.internal.spi.InternalMemberlist;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a read that comes too early to be right, and reports a write that comes too
 * late to be sent. Shared by the maps of a member. Thread-safe.
 */
final class MapGuard {

	private static final Logger logger = LoggerFactory.getLogger(MapGuard.class);

	/** The maps that have been written since the member stopped. */
	private final Set<String> unsent = ConcurrentHashMap.newKeySet();

	private final InternalMemberlist member;

	private final InternalChannels channels;

	private volatile boolean fetchRequired;

	private volatile boolean started;

	private volatile boolean ended;

	MapGuard(InternalMemberlist member, InternalChannels channels) {
		this.member = member;
		this.channels = channels;
	}

	void setFetchRequired(boolean required) {
		this.fetchRequired = required;
	}

	void beforeRead(String name, StateChannel channel) {
		if (this.fetchRequired && !this.channels.isCaughtUp(channel)
				&& StackWalker.getInstance().walk((frames) -> frames.noneMatch(MapGuard::onlyObserves))) {
			throw new IllegalStateException("Map '" + name + "' cannot be read yet, because the cluster's entries are "
					+ "fetched after the beans are built. To set defaults, pass a loader to ReplicatedMaps.create. "
					+ "Otherwise, read it in an ApplicationRunner or in a listener of ReplicatedMapEvent");
		}
	}

	/** Frameworks call these at any time, and decide nothing by the entries. */
	private static boolean onlyObserves(StackFrame frame) {
		return frame.getMethodName().equals("toString") || frame.getMethodName().equals("hashCode")
				|| (frame.getClassName().startsWith("io.micrometer.") && frame.getClassName().contains("Gauge"));
	}

	/** Does not throw, which would skip the rest of a bean's cleanup. */
	void afterWrite(String name) {
		if (this.started && !this.member.isRunning() && this.unsent.add(name) && this.ended) {
			warn(name);
		}
	}

	/** The exchange at the start carries the earlier writes. */
	void onStart() {
		this.started = true;
		this.ended = false;
		this.unsent.clear();
	}

	/** Called when no start will follow the current or next stop. */
	void onEnd() {
		if (this.member.isRunning()) {
			this.unsent.clear();
		}
		else if (!this.ended) {
			this.unsent.forEach(MapGuard::warn);
		}
		this.ended = true;
	}

	private static void warn(String name) {
		logger.warn("Map {} was changed after this member had stopped, so the change is lost. To write during the "
				+ "shutdown, use a listener of ContextClosedEvent instead of @PreDestroy", name);
	}

}
