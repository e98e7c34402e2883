package io.membership.remedies.observation;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * A convention for observations of remediation steps. A bean of this type replaces
 * {@link DefaultRemedyObservationConvention}.
 *
 * @since 0.1.0
 */
public interface RemedyObservationConvention extends ObservationConvention<RemedyObservationContext> {

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof RemedyObservationContext;
	}

}
