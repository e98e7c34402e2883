/**
 * All that a module may use of the starter beyond its API. This is not public API: it can
 * change in any release, so all artifacts must have the same version.
 * <ul>
 * <li>The member: {@code ClusterRuntime} and {@code LocalNode}.</li>
 * <li>Auto-configuration: {@code ConditionalOnSwitch}, {@code PropertyValues},
 * {@code ApplicationBeans} and {@code SeedProviderFactory}.</li>
 * <li>Start and stop: {@code MembershipLifecycle} and {@code LifecyclePhases}.</li>
 * <li>Events and annotated methods: {@code ContextSubscriber}, {@code HandlerMethods},
 * {@code PayloadConverter} and {@code MessageObserver}.</li>
 * <li>Meters and endpoints, which need Micrometer or Actuator: {@code MeterRegistrar},
 * {@code MeterDefinition} and {@code EndpointOperations}.</li>
 * </ul>
 */
@NullMarked
package io.membership.spring.internal.spi;

import org.jspecify.annotations.NullMarked;
