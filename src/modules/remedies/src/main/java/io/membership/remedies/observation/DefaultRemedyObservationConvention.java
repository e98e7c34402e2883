package io.membership.remedies.observation;

import io.membership.SafeText;
import io.membership.remedies.observation.RemedyObservation.HighCardinalityKey;
import io.membership.remedies.observation.RemedyObservation.LowCardinalityKey;
import io.micrometer.common.KeyValues;

/**
 * The default names and key values of {@link RemedyObservation#STEP}.
 *
 * @since 0.1.0
 */
public class DefaultRemedyObservationConvention implements RemedyObservationConvention {

	/** Creates the convention. */
	public DefaultRemedyObservationConvention() {
	}

	@Override
	public String getName() {
		return "membership.remedy";
	}

	@Override
	public String getContextualName(RemedyObservationContext context) {
		return context.getRemedy() + " " + context.getStep().text();
	}

	@Override
	public KeyValues getLowCardinalityKeyValues(RemedyObservationContext context) {
		KeyValues keys = KeyValues.of(LowCardinalityKey.REMEDY.withValue(context.getRemedy()),
				LowCardinalityKey.STEP.withValue(context.getStep().text()));
		String cluster = context.getCluster();
		return (cluster != null) ? keys.and(LowCardinalityKey.CLUSTER.withValue(cluster)) : keys;
	}

	@Override
	public KeyValues getHighCardinalityKeyValues(RemedyObservationContext context) {
		return KeyValues.of(HighCardinalityKey.MEMBER.withValue(SafeText.of(context.getMember().name())));
	}

}
