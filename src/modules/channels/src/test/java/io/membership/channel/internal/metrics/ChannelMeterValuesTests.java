package io.membership.channel.internal.metrics;

import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.map.MapStatus;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.mockito.stubbing.Answer;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** Gives each source of a meter a different value, and compares all series. */
class ChannelMeterValuesTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void eachSeriesOfTheTopicsShowsItsOwnCounter() {
		TopicMetrics metrics = mock();
		Map.of(Counter.LOST, 2L, Counter.SEGMENTS, 3L, Counter.RETRANSMITS, 5L, Counter.REFUSED, 7L, Counter.ABANDONED,
				11L, Counter.BACK_PRESSURE_NANOS, 1_500_000_000L)
			.forEach((counter, count) -> given(metrics.count(counter)).willReturn(count));
		new TopicMeters(metrics, Tags.empty()).bindTo(this.registry);
		assertThat(series()).containsOnly(entry("topic.undelivered:lost", 2.0), entry("topic.retransmits", 5.0),
				entry("topic.undelivered:refused", 7.0), entry("topic.undelivered:abandoned", 11.0),
				entry("topic.back.pressure", 1.5));
		Reference.reachabilityFence(metrics);
	}

	@Test
	void eachSeriesOfAChannelOrMapShowsItsOwnStatus() {
		InternalChannels channels = mock();
		willAnswer(names("a", "b")).given(channels).forEachChannel(any());
		given(channels.statuses())
			.willReturn(List.of(new ChannelStatus("a", true, 2L, 3, 4), new ChannelStatus("b", false, null, 5, 6)));
		given(channels.usage("a")).willReturn(0.125);
		given(channels.usage("b")).willReturn(1.5);
		DefaultReplicatedMaps maps = mock();
		willAnswer(names("c", "d")).given(maps).forEachMap(any());
		given(maps.status("c")).willReturn(new MapStatus("c", "a", true, 11, 300, 250, 1000, 12, 13));
		given(maps.status("d")).willReturn(new MapStatus("d", "b", false, 21, 600, 500, 1000, 22, 23));
		StateMeters meters = new StateMeters(channels, maps, Tags.empty());
		meters.bindTo(this.registry);
		assertThat(series()).containsOnly(entry("channel.caught.up:a", 1.0), entry("channel.caught.up:b", 0.0),
				entry("channel.size:a", 2.0), entry("channel.size:b", Double.NaN), entry("channel.usage:a", 0.125),
				entry("channel.usage:b", 1.5), entry("map.entries:c", 11.0), entry("map.entries:d", 21.0),
				entry("map.usage:c", 0.25), entry("map.usage:d", 0.5), entry("map.ignored:c:undecodable", 12.0),
				entry("map.ignored:c:refused", 13.0), entry("map.ignored:d:undecodable", 22.0),
				entry("map.ignored:d:refused", 23.0));
		Reference.reachabilityFence(meters);
	}

	private static Answer<?> names(String... names) {
		return (call) -> {
			List.of(names).forEach(call.<Consumer<String>>getArgument(0));
			return null;
		};
	}

	private Map<String, Double> series() {
		Map<String, Double> values = new HashMap<>();
		for (Meter meter : this.registry.getMeters()) {
			values.put(WatchedSeries.id(meter.getId().getName(), meter.getId().getTags().stream().map(Tag::getValue)),
					meter.measure().iterator().next().getValue());
		}
		return values;
	}

}
