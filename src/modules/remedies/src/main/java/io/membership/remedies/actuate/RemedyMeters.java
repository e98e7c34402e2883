package io.membership.remedies.actuate;

import java.util.List;

import io.membership.Internal;
import io.membership.remedies.Remedies;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.spring.metrics.MeterDefinition;
import io.membership.spring.metrics.MeterRegistrar;
import io.membership.spring.metrics.MeterTag;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the remediation meters. */
@Internal
public final class RemedyMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition EVENTS = MeterDefinition.of("membership.remedies.events", Meter.Type.COUNTER,
			"events",
			"Remediation events on this member: steps planned in a dry run, held back, started, done or failed, "
					+ "and members given up or returned to service.",
			MeterTag.of("outcome", Kind.class));

	private static final MeterDefinition MEMBERS = MeterDefinition.of("membership.remedies.members", Meter.Type.GAUGE,
			null, "Members being remediated, including those that were given up.");

	private static final MeterDefinition PAUSED = MeterDefinition.of("membership.remedies.paused", Meter.Type.GAUGE,
			null, "1 if an operator has paused remediation in the cluster, otherwise 0.");

	/** The meters that this class binds. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(EVENTS, MEMBERS, PAUSED);

	private final Remedies remedies;

	private final Tags commonTags;

	/**
	 * Creates the binder.
	 * @param remedies the remedies of the member
	 * @param commonTags tags of every meter
	 */
	public RemedyMeters(Remedies remedies, Tags commonTags) {
		this.remedies = remedies;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry meterRegistry) {
		MeterRegistrar registry = new MeterRegistrar(meterRegistry, this.commonTags);
		for (Kind kind : Kind.values()) {
			registry.counter(EVENTS, Tags.of("outcome", MeterTag.valueOf(kind)), this.remedies,
					(now) -> now.count(kind));
		}
		registry.gauge(MEMBERS, Tags.empty(), this.remedies, (now) -> now.status().remediations().size());
		registry.gauge(PAUSED, Tags.empty(), this.remedies, (now) -> now.status().paused() ? 1 : 0);
	}

}
