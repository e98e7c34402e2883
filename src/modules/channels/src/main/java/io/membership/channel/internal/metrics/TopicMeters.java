package io.membership.channel.internal.metrics;

import java.util.List;
import java.util.Locale;

import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.channel.internal.topic.TopicMetrics.Counter;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the meters of the reliable topics. */
public final class TopicMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition RETRANSMITS = MeterDefinition.counter("membership.topic.retransmits", null,
			"Packets of remote events, cache evictions and replicated state that this member retransmitted.");

	private static final MeterDefinition UNDELIVERED = MeterDefinition.counter("membership.topic.undelivered", null,
			"Reliable messages, such as remote events, that were lost on their way to this member, refused because "
					+ "its send queue was full, or abandoned because it stopped before all members had acknowledged them.")
		.withTag("reason", "lost", "refused", "abandoned");

	private static final MeterDefinition BACK_PRESSURE = MeterDefinition.counter("membership.topic.back.pressure",
			"seconds", "Time during which this member's messages waited for slow receivers, summed over all topics.");

	/** The definitions, from which the reference documentation is generated. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(RETRANSMITS, UNDELIVERED, BACK_PRESSURE);

	private final TopicMetrics metrics;

	private final Tags commonTags;

	public TopicMeters(TopicMetrics metrics, Tags commonTags) {
		this.metrics = metrics;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		MeterRegistrar meters = new MeterRegistrar(registry, this.commonTags);
		meters.counter(RETRANSMITS, Tags.empty(), this.metrics, (each) -> each.count(Counter.RETRANSMITS));
		for (Counter reason : List.of(Counter.LOST, Counter.REFUSED, Counter.ABANDONED)) {
			meters.counter(UNDELIVERED, Tags.of("reason", reason.name().toLowerCase(Locale.ROOT)), this.metrics,
					(each) -> each.count(reason));
		}
		meters.counter(BACK_PRESSURE, Tags.empty(), this.metrics,
				(each) -> each.count(Counter.BACK_PRESSURE_NANOS) / 1e9);
	}

}
