package io.membership.remedies.autoconfigure;

import io.membership.Internal;
import io.membership.remedies.Remedies;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Holds the remedies that run. The auto-configuration injects it instead of
 * {@link Remedies}, so that a test can replace that bean with a mock.
 *
 * @param remedies the remedies
 */
@Internal
public record RemediesRuntime(Remedies remedies) implements AopInfrastructureBean {

}
