package io.membership.channel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import io.membership.runtime.Guarded;

/**
 * The metrics of all channels that a member has opened since it was created. Counts are
 * not reset when a channel is reopened. Thread-safe.
 *
 * @since 0.1.0
 */
public final class MemberChannelMetrics {

	/** Maximum number of channels with separate metrics. */
	public static final int MAX_NAMES = 16;

	/**
	 * Name under which all remaining channels are counted, which bounds the number of
	 * meters.
	 */
	public static final String OTHERS = "others";

	private static final class State {

		private final Map<String, ChannelMetrics> metrics = new LinkedHashMap<>();

		private final List<BiConsumer<String, ChannelMetrics>> listeners = new ArrayList<>();

	}

	private final Guarded<State> state = new Guarded<>(new State());

	/** Creates an instance without any channels. */
	public MemberChannelMetrics() {
	}

	/**
	 * Adds a listener for the metrics of channels.
	 * @param listener called once for each name, immediately for those that are known,
	 * and later on the thread that opens a channel
	 */
	public void subscribe(BiConsumer<String, ChannelMetrics> listener) {
		Map<String, ChannelMetrics> known = this.state.with((shared) -> {
			shared.listeners.add(listener);
			return new LinkedHashMap<>(shared.metrics);
		});
		known.forEach(listener);
	}

	/** Returns the metrics of a channel that is being opened. */
	ChannelMetrics of(String channel) {
		List<BiConsumer<String, ChannelMetrics>> listeners = new ArrayList<>();
		Map.Entry<String, ChannelMetrics> entry = this.state.with((shared) -> {
			boolean own = shared.metrics.containsKey(channel) || shared.metrics.size() < MAX_NAMES;
			String name = own ? channel : OTHERS;
			ChannelMetrics known = shared.metrics.get(name);
			if (known != null) {
				return Map.entry(name, known);
			}
			ChannelMetrics created = new ChannelMetrics();
			shared.metrics.put(name, created);
			listeners.addAll(shared.listeners);
			return Map.entry(name, created);
		});
		listeners.forEach((listener) -> listener.accept(entry.getKey(), entry.getValue()));
		return entry.getValue();
	}

}
