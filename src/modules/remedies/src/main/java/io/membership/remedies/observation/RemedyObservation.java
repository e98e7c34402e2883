package io.membership.remedies.observation;

import java.util.Locale;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * Documents the observations of remedies.
 *
 * @since 0.1.0
 */
public enum RemedyObservation implements ObservationDocumentation {

	/**
	 * One step of a {@link io.membership.remedies.Remedy}, from its start to its
	 * completion. Not recorded in a dry run.
	 */
	STEP;

	@Override
	public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
		return DefaultRemedyObservationConvention.class;
	}

	@Override
	public KeyName[] getLowCardinalityKeyNames() {
		return LowCardinalityKey.values();
	}

	@Override
	public KeyName[] getHighCardinalityKeyNames() {
		return HighCardinalityKey.values();
	}

	/** Keys that also become tags of the timer. */
	public enum LowCardinalityKey implements KeyName {

		/** Name of the cluster. Present only if the meters have a cluster tag. */
		CLUSTER,

		/** Name of the remedy. */
		REMEDY,

		/** The step: {@code isolate}, {@code recover} or {@code undo}. */
		STEP;

		@Override
		public String asString() {
			return name().toLowerCase(Locale.ROOT);
		}

		@Override
		public boolean isRequired() {
			return this != CLUSTER;
		}

	}

	/** Keys that appear only in traces. */
	public enum HighCardinalityKey implements KeyName {

		/** Name of the member being remediated. */
		MEMBER;

		@Override
		public String asString() {
			return "member";
		}

	}

}
