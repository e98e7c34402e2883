package io.membership.spring.observation;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * The observations of the starter.
 *
 * @since 0.1.0
 */
public enum MembershipObservation implements ObservationDocumentation {

	/**
	 * A message that the application sends through a
	 * {@link io.membership.spring.ClusterTemplate}: a query until it accepts no more
	 * answers, or a user event until it is sent.
	 */
	SEND {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultMessageSendObservationConvention.class;
		}

		@Override
		public KeyName[] getLowCardinalityKeyNames() {
			return new KeyName[] { LowCardinalityKey.CLUSTER, LowCardinalityKey.NAME, LowCardinalityKey.TYPE };
		}

		@Override
		public KeyName[] getHighCardinalityKeyNames() {
			return new KeyName[] { HighCardinalityKey.ANSWERS };
		}

	},

	/**
	 * A call of a method annotated with {@link io.membership.spring.OnUserEvent},
	 * {@link io.membership.spring.OnQuery} or {@code @OnServiceChange}, until its result
	 * is complete.
	 */
	PROCESS {

		@Override
		public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
			return DefaultMessageProcessObservationConvention.class;
		}

		@Override
		public KeyName[] getLowCardinalityKeyNames() {
			return new KeyName[] { LowCardinalityKey.CLUSTER, LowCardinalityKey.METHOD, LowCardinalityKey.NAME,
					LowCardinalityKey.TYPE };
		}

	};

	/** Keys of observations, which the timers have as tags. */
	public enum LowCardinalityKey implements KeyName {

		/**
		 * Name of the cluster, as the meters have it; missing if it has no name.
		 */
		CLUSTER("membership.cluster") {

			@Override
			public boolean isRequired() {
				return false;
			}

		},

		/** The handler, as {@code Class.method}. */
		METHOD("method"),

		/**
		 * Name of the user event, query or service. {@code *} if the handler takes all
		 * names, because other members choose them.
		 */
		NAME("name"),

		/**
		 * Type of the message: {@code event}, {@code query} or {@code service-change}.
		 */
		TYPE("type");

		private final String key;

		LowCardinalityKey(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

	}

	/** Keys of observations that only traces show. */
	public enum HighCardinalityKey implements KeyName {

		/** Number of answers to a query. */
		ANSWERS("answers");

		private final String key;

		HighCardinalityKey(String key) {
			this.key = key;
		}

		@Override
		public String asString() {
			return this.key;
		}

		@Override
		public boolean isRequired() {
			return false;
		}

	}

}
