package io.membership.spring.autoconfigure;

import io.membership.spring.internal.properties.MembershipProperties.Protocol;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Binds the protocol as {@code MembershipProperties} does, so that both accept the same
 * values. A plain string comparison would disable the member for {@code "serf "}, and
 * trailing spaces are common in properties files.
 */
final class OnProtocolCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Protocol wanted = metadata.getAnnotations().get(ConditionalOnProtocol.class).getEnum("value", Protocol.class);
		Protocol configured = Binder.get(context.getEnvironment())
			.bind("membership.protocol", Protocol.class)
			.orElse(Protocol.SERF);
		return new ConditionOutcome(configured == wanted,
				ConditionMessage.forCondition(ConditionalOnProtocol.class, wanted).found("protocol").items(configured));
	}

}
