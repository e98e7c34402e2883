package io.membership.leadership.autoconfigure;

import io.membership.leadership.Leadership;
import io.membership.leadership.internal.session.Candidacies;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Holds the candidacies of a context. This module injects it instead of
 * {@link Leadership}, so that a test can replace that bean with a mock.
 *
 * @param candidacies the candidacies
 */
record LeadershipRuntime(Candidacies candidacies) implements AopInfrastructureBean {

}
