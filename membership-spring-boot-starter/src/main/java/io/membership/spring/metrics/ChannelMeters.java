package io.membership.spring.metrics;

import io.membership.channel.ChannelMetrics;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.MemberChannelMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Binds the meters of {@link ClusterMeter} about the channels of the application, for
 * each channel when it is first opened.
 */
public final class ChannelMeters implements MeterBinder, AopInfrastructureBean {

	private final MemberChannelMetrics channelMetrics;

	private final Tags commonTags;

	/**
	 * Creates the binder.
	 * @param channelMetrics the metrics of the member's channels
	 * @param commonTags tags of every meter
	 */
	public ChannelMeters(MemberChannelMetrics channelMetrics, Tags commonTags) {
		this.channelMetrics = channelMetrics;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.channelMetrics.subscribe((channel,
				metrics) -> bind(new MeterRegistrar(registry, this.commonTags.and("channel", channel)), metrics));
	}

	private static void bind(MeterRegistrar registry, ChannelMetrics metrics) {
		counter(registry, ClusterMeter.CHANNEL_CHANGES, "kind", "sent", metrics, Counter.CHANGES_SENT);
		counter(registry, ClusterMeter.CHANNEL_CHANGES, "kind", "received", metrics, Counter.CHANGES_RECEIVED);
		counter(registry, ClusterMeter.CHANNEL_EXCHANGES, "kind", "begun", metrics, Counter.EXCHANGES);
		counter(registry, ClusterMeter.CHANNEL_EXCHANGES, "kind", "different", metrics, Counter.EXCHANGES_DIFFERENT);
		counter(registry, ClusterMeter.CHANNEL_EXCHANGES, "kind", "failed", metrics, Counter.EXCHANGES_FAILED);
		for (Counter reason : new Counter[] { Counter.REFUSED, Counter.OVERFLOWED, Counter.DEFERRED, Counter.LOST,
				Counter.STATE_ERRORS }) {
			counter(registry, ClusterMeter.CHANNEL_DROPS, "reason", MeterTag.valueOf(reason), metrics, reason);
		}
		registry.counter(ClusterMeter.CHANNEL_BYTES, Tags.of("direction", "in"), metrics,
				ChannelMetrics::bytesReceived);
		registry.counter(ClusterMeter.CHANNEL_BYTES, Tags.of("direction", "out"), metrics, ChannelMetrics::bytesSent);
	}

	private static void counter(MeterRegistrar registry, ClusterMeter meter, String key, String value,
			ChannelMetrics metrics, Counter counter) {
		registry.counter(meter, Tags.of(key, value), metrics, (source) -> source.count(counter));
	}

}
