package io.membership.spring.observation;

import java.util.Objects;

import io.membership.spring.observation.MembershipObservation.LowCardinalityKey;
import io.micrometer.common.KeyValues;

/**
 * The names and keys of {@link MembershipObservation#PROCESS}.
 *
 * @since 0.1.0
 */
public class DefaultMessageProcessObservationConvention implements MessageProcessObservationConvention {

	/** Creates the convention. */
	public DefaultMessageProcessObservationConvention() {
	}

	@Override
	public String getName() {
		return "membership.message.process";
	}

	@Override
	public String getContextualName(MessageProcessObservationContext context) {
		return messageNameOrWildcard(context) + " process";
	}

	@Override
	public KeyValues getLowCardinalityKeyValues(MessageProcessObservationContext context) {
		KeyValues keys = KeyValues.of(LowCardinalityKey.METHOD.withValue(context.getMethod()),
				LowCardinalityKey.NAME.withValue(messageNameOrWildcard(context)),
				LowCardinalityKey.TYPE.withValue(context.getType().value()));
		String cluster = context.getCluster();
		return (cluster != null) ? keys.and(LowCardinalityKey.CLUSTER.withValue(cluster)) : keys;
	}

	private static String messageNameOrWildcard(MessageProcessObservationContext context) {
		return Objects.requireNonNullElse(context.getMessageName(), "*");
	}

}
