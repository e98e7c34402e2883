package io.membership.spring.internal.spi;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Evaluates {@link ConditionalOnSwitch}. */
final class OnSwitchCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		MergedAnnotation<ConditionalOnSwitch> annotation = metadata.getAnnotations().get(ConditionalOnSwitch.class);
		for (String name : annotation.getStringArray("name")) {
			if (!PropertyValues.isEnabled(context.getEnvironment(), name, annotation.getBoolean("matchIfMissing"))) {
				return ConditionOutcome.noMatch(name + " is false");
			}
		}
		return ConditionOutcome.match(String.join(", ", annotation.getStringArray("name")) + " is true");
	}

}
