package io.membership.channel.internal.metrics;

import java.util.List;
import java.util.function.ToDoubleFunction;

import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.map.MapStatus;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the meters of each channel and map, including those that are opened later. */
public final class StateMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition CAUGHT_UP = MeterDefinition
		.gauge("membership.channel.caught.up", null,
				"1 if a state channel, such as that of a map, has the cluster's state, and otherwise 0.")
		.withTag("channel");

	private static final MeterDefinition STATE_SIZE = MeterDefinition
		.gauge("membership.channel.size", "bytes",
				"Size of a channel's state. NaN for an application's own state that has a digest.")
		.withTag("channel");

	private static final MeterDefinition STATE_USAGE = MeterDefinition.gauge("membership.channel.usage", null,
			"Size of a state that has no digest, divided by its limit. Above 1, members cannot fetch or repair it. NaN for other states.")
		.withTag("channel");

	private static final MeterDefinition ENTRIES = MeterDefinition
		.gauge("membership.map.entries", null, "Values in this member's copy of a replicated map.")
		.withTag("map");

	private static final MeterDefinition USAGE = MeterDefinition.gauge("membership.map.usage", null,
			"Estimated memory of a map's values, divided by the limit of all maps. At a sum of 1, writes that add data fail.")
		.withTag("map");

	private static final MeterDefinition IGNORED = MeterDefinition
		.counter("membership.map.ignored", null,
				"Received entries that this member could not decode, or refused as invalid or for lack of memory.")
		.withTag("map")
		.withTag("reason", "undecodable", "refused");

	/** The definitions, from which the reference documentation is generated. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(CAUGHT_UP, STATE_SIZE, STATE_USAGE, ENTRIES, USAGE,
			IGNORED);

	private final InternalChannels channels;

	private final DefaultReplicatedMaps maps;

	private final Tags commonTags;

	public StateMeters(InternalChannels channels, DefaultReplicatedMaps maps, Tags commonTags) {
		this.channels = channels;
		this.maps = maps;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		MeterRegistrar meters = new MeterRegistrar(registry, this.commonTags);
		this.channels.forEachChannel((name) -> {
			Tags tags = Tags.of("channel", name);
			meters.gauge(CAUGHT_UP, tags, this, ofChannel(name, (status) -> status.caughtUp() ? 1 : 0));
			meters.gauge(STATE_SIZE, tags, this,
					ofChannel(name, (status) -> (status.bytes() != null) ? status.bytes() : Double.NaN));
			meters.gauge(STATE_USAGE, tags, this, (self) -> self.channels.usage(name));
		});
		this.maps.forEachMap((name) -> {
			Tags tags = Tags.of("map", name);
			meters.gauge(ENTRIES, tags, this, ofMap(name, MapStatus::entries));
			meters.gauge(USAGE, tags, this, ofMap(name, (status) -> status.valueBytes() / (double) status.maxBytes()));
			meters.counter(IGNORED, tags.and("reason", "undecodable"), this, ofMap(name, MapStatus::undecodable));
			meters.counter(IGNORED, tags.and("reason", "refused"), this, ofMap(name, MapStatus::refused));
		});
	}

	private static ToDoubleFunction<StateMeters> ofChannel(String name, ToDoubleFunction<ChannelStatus> value) {
		return (meters) -> meters.channels.statuses()
			.stream()
			.filter((status) -> status.name().equals(name))
			.mapToDouble(value)
			.findFirst()
			.orElse(Double.NaN);
	}

	private static ToDoubleFunction<StateMeters> ofMap(String name, ToDoubleFunction<MapStatus> value) {
		return (meters) -> value.applyAsDouble(meters.maps.status(name));
	}

}
