package io.membership.jobs.internal;

import io.membership.jobs.Coordination;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The coordination of the local member. Infrastructure injects it instead of the beans
 * that applications inject, so that a test can replace those with mocks.
 *
 * @param node the local member
 * @param coordination its quorum, owners and jobs
 */
public record JobsRuntime(LocalNode node, Coordination coordination) implements AopInfrastructureBean {

}
